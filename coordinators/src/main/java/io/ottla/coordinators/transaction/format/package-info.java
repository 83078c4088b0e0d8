/** The records of the transaction topic, byte for byte as Kafka 4.4 writes them. */
@NullMarked
package io.ottla.coordinators.transaction.format;

import org.jspecify.annotations.NullMarked;
