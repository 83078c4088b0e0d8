/** Keeps the keys of the Kafka and HTTP ports current. */
package io.ottla.keys;
