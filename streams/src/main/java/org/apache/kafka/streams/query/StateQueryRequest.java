package org.apache.kafka.streams.query;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;

/** A query, the store that it goes to, and the conditions for an answer. */
public class StateQueryRequest<R> {
    private final String store;
    private final Query<R> query;
    private final PositionBound bound;
    private final Set<Integer> partitions;
    private final boolean explain;
    private final boolean active;
    private final IsolationLevel isolation;

    private StateQueryRequest(
            String store,
            Query<R> query,
            PositionBound bound,
            Set<Integer> partitions,
            boolean explain,
            boolean active,
            IsolationLevel isolation) {
        this.store = store;
        this.query = query;
        this.bound = bound;
        this.partitions = partitions;
        this.explain = explain;
        this.active = active;
        this.isolation = isolation;
    }

    public static InStore inStore(String name) {
        return new InStore(name);
    }

    public StateQueryRequest<R> withPositionBound(PositionBound required) {
        return new StateQueryRequest<>(store, query, required, partitions, explain, active, isolation);
    }

    public StateQueryRequest<R> withAllPartitions() {
        return new StateQueryRequest<>(store, query, bound, null, explain, active, isolation);
    }

    public StateQueryRequest<R> withPartitions(Set<Integer> chosen) {
        return new StateQueryRequest<>(store, query, bound, Set.copyOf(chosen), explain, active, isolation);
    }

    public StateQueryRequest<R> enableExecutionInfo() {
        return new StateQueryRequest<>(store, query, bound, partitions, true, active, isolation);
    }

    public StateQueryRequest<R> requireActive() {
        return new StateQueryRequest<>(store, query, bound, partitions, explain, true, isolation);
    }

    public StateQueryRequest<R> withIsolationLevel(IsolationLevel level) {
        return new StateQueryRequest<>(
                store,
                query,
                bound,
                partitions,
                explain,
                active,
                Objects.requireNonNull(level, "isolationLevel cannot be null"));
    }

    /** Without one, {@code default.interactive.query.isolation.level} applies. */
    public Optional<IsolationLevel> isolationLevel() {
        return Optional.ofNullable(isolation);
    }

    public String getStoreName() {
        return store;
    }

    public Query<R> getQuery() {
        return query;
    }

    public PositionBound getPositionBound() {
        return bound;
    }

    public boolean isAllPartitions() {
        return partitions == null;
    }

    public Set<Integer> getPartitions() {
        if (partitions == null) {
            throw new IllegalStateException("The request is for all partitions; check isAllPartitions() first");
        }
        return partitions;
    }

    public boolean executionInfoEnabled() {
        return explain;
    }

    public boolean isRequireActive() {
        return active;
    }

    /** A request that still lacks its query. */
    public static class InStore {
        private final String name;

        private InStore(String name) {
            this.name = name;
        }

        public <R> StateQueryRequest<R> withQuery(Query<R> query) {
            return new StateQueryRequest<>(name, query, PositionBound.unbounded(), null, false, false, null);
        }
    }
}
