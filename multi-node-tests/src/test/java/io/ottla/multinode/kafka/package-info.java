/** Brokers of Apache Kafka, as sources, targets and twins. */
@NullMarked
package io.ottla.multinode.kafka;

import org.jspecify.annotations.NullMarked;
