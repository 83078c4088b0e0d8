/** Creates the Kafka clients of a node, and keeps state in compacted topics. */
package io.ottla.clients;
