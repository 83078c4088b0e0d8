package org.apache.kafka.streams.processor;

import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.Query;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;

/** The local state of a task. */
public interface StateStore {
    void close();

    default void commit(Map<TopicPartition, Long> map) {
        flush();
    }

    default Long committedOffset(TopicPartition partition) {
        return null;
    }

    @Deprecated
    default void flush() {}

    default Position getPosition() {
        throw new UnsupportedOperationException("Store " + name() + " does not track its position");
    }

    void init(StateStoreContext context, StateStore store);

    boolean isOpen();

    @Deprecated
    default boolean managesOffsets() {
        return false;
    }

    String name();

    boolean persistent();

    default <R> QueryResult<R> query(Query<R> query, PositionBound bound, QueryConfig config) {
        return QueryResult.forUnknownQueryType(query, this);
    }

    /** The heap of the writes that wait for a commit. It counts against {@code statestore.uncommitted.max.bytes}. */
    default long approximateNumUncommittedBytes() {
        return 0;
    }
}
