package org.apache.kafka.common.utils;

/** The headers of connect-api 4.3 extend this class, which kafka-clients 4.4 has moved to another package. */
public abstract class AbstractIterator<T> extends org.apache.kafka.common.utils.internals.AbstractIterator<T> {}
