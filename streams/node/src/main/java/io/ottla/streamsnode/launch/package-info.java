/** Loads an application's jar and runs its main class. */
package io.ottla.streamsnode.launch;
