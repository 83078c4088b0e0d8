/** The contract between a node and its parts, such as the REST proxy and the schema registry. */
package io.ottla.parts;
