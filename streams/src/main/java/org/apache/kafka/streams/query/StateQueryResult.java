package org.apache.kafka.streams.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The answers of all local partitions to one request. */
public class StateQueryResult<R> {
    private final Map<Integer, QueryResult<R>> results = new HashMap<>();
    private QueryResult<R> global;

    public void addResult(int partition, QueryResult<R> result) {
        results.put(partition, result);
    }

    public void setGlobalResult(QueryResult<R> result) {
        global = result;
    }

    public QueryResult<R> getGlobalResult() {
        return global;
    }

    public Map<Integer, QueryResult<R>> getPartitionResults() {
        return results;
    }

    /** The one answer that has a value, or null if none has. */
    public QueryResult<R> getOnlyPartitionResult() {
        List<QueryResult<R>> found = results.values().stream()
                .filter(result -> result.isSuccess() && result.getResult() != null)
                .toList();
        if (found.size() > 1) {
            throw new IllegalArgumentException("Several partitions have a result: " + results);
        }
        return found.isEmpty() ? null : found.get(0);
    }

    public Position getPosition() {
        if (global != null) {
            return global.getPosition();
        }
        Position merged = Position.emptyPosition();
        results.values().forEach(result -> merged.merge(result.getPosition()));
        return merged;
    }

    @Override
    public String toString() {
        return "StateQueryResult{partitionResults=" + results + ", globalResult=" + global + "}";
    }
}
