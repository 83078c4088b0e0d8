package org.apache.kafka.streams.state;

/** A session store that keeps headers with each aggregate. */
public interface SessionStoreWithHeaders<K, AGG> extends SessionStore<K, AggregationWithHeaders<AGG>> {}
