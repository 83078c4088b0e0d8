/**
 * Ottla's Streams beside Kafka Streams 4.4.0, on brokers. A seed generates an {@code Application} and its input. A {@code Run}
 * plays it once on Kafka's library and once under the disturbances of a {@code Script}, and {@code Comparison} compares the topics.
 *
 * <p>No compared result may depend on timing. So each operator passes a {@code Need} to its inputs, each {@code Flow} knows what is
 * {@code Certain} about its records, aggregates are a {@code Tally}, and input comes in phases with a drain after each.
 */
package io.ottla.multinode.oracle;
