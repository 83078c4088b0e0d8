/** Child JVMs for code that must not run in a broker's process. */
package io.ottla.parts.worker;
