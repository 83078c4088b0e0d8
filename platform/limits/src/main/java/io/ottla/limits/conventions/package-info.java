/** The names and fields that Ottla adds to Kafka's protocol, on which brokers and their clients agree. */
@NullMarked
package io.ottla.limits.conventions;

import org.jspecify.annotations.NullMarked;
