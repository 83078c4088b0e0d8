package org.apache.kafka.common.utils;

/** Plugins that were built for Connect 4.3 may extend this class, which kafka-clients 4.4 has moved to another package. */
public abstract class AbstractIterator<T> extends org.apache.kafka.common.utils.internals.AbstractIterator<T> {}
