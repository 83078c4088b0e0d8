package org.apache.kafka.common.utils;

/** Connect plugins call the static methods of this class, which kafka-clients 4.4 has moved to another package. */
public final class Sanitizer extends org.apache.kafka.common.utils.internals.Sanitizer {
    private Sanitizer() {}
}
