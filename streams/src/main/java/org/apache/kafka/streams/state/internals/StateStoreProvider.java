package org.apache.kafka.streams.state.internals;

import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.streams.state.QueryableStoreType;

/** Finds the local partitions of a store. */
public interface StateStoreProvider {
    <T> List<T> stores(String storeName, QueryableStoreType<T> type);

    /** The level at which views read. */
    default IsolationLevel isolationLevel() {
        return IsolationLevel.READ_UNCOMMITTED;
    }
}
