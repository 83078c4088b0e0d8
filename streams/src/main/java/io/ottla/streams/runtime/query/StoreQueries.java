package io.ottla.streams.runtime.query;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.runtime.thread.Supervisor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.InvalidStateStorePartitionException;
import org.apache.kafka.streams.errors.StateStoreMigratedException;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.StreamsNotStartedException;
import org.apache.kafka.streams.errors.StreamsRebalancingException;
import org.apache.kafka.streams.errors.StreamsStoppedException;
import org.apache.kafka.streams.errors.UnknownStateStoreException;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.query.FailureReason;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.query.StateQueryResult;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.state.internals.StateStoreProvider;

/** Answers queries from the local stores. */
public record StoreQueries(Supervisor supervisor) {
    private void requireQueryable(String store) {
        if (supervisor.instance().parts().noneMatch(part -> part.stores().containsKey(store))) {
            throw new UnknownStateStoreException("The topology has no store named " + store);
        }
        if (supervisor.state().hasNotStarted()) {
            throw new StreamsNotStartedException("Call start() before querying store " + store);
        }
        if (supervisor.state().hasStartedOrFinishedShuttingDown()) {
            throw new StreamsStoppedException("Cannot query store " + store + ": the client is " + supervisor.state());
        }
    }

    private List<LocalTask> holders(String store) {
        return supervisor.localState().tasks().stream()
                .filter(task -> task.phase() != LocalTask.Phase.CLOSED
                        && task.part().stores().containsKey(store))
                .toList();
    }

    /** A view that finds the partitions of the store anew for each read. */
    public <T> T store(StoreQueryParameters<T> parameters) {
        StateStoreProvider provider = new StateStoreProvider() {
            @SuppressWarnings("unchecked") // The type has accepted each store.
            @Override
            public <S> List<S> stores(String name, QueryableStoreType<S> type) {
                List<StateStore> found = find(name, parameters);
                if (!found.stream().allMatch(type::accepts)) {
                    throw new InvalidStateStoreException("Store " + name + " cannot be read as "
                            + type.getClass().getName());
                }
                return (List<S>) found;
            }

            @Override
            public IsolationLevel isolationLevel() {
                return defaultIsolation();
            }
        };
        provider.stores(parameters.storeName(), parameters.queryableStoreType());
        return parameters.queryableStoreType().create(provider, parameters.storeName());
    }

    private IsolationLevel defaultIsolation() {
        return supervisor.instance().settings().queryIsolation();
    }

    private List<StateStore> find(String name, StoreQueryParameters<?> parameters) {
        requireQueryable(name);
        StateStore global = supervisor.localState().globalStores().get(name);
        if (global != null) {
            return List.of(global);
        }
        Integer partition = parameters.partition();
        boolean stale = parameters.staleStoresEnabled();
        List<StateStore> found = holders(name).stream()
                .filter(task -> (stale || task.phase() == LocalTask.Phase.RUNNING)
                        && (partition == null || partition == task.id().partition()))
                .map(task -> Objects.requireNonNull(task.core().stores().get(name)))
                .toList();
        if (supervisor.state() != KafkaStreams.State.RUNNING && (found.isEmpty() || (!stale && partition == null))) {
            throw new StreamsRebalancingException(
                    "Store " + name + " is moving or restoring; retry when the client is RUNNING");
        }
        if (found.isEmpty()) {
            throw partition == null
                    ? new StateStoreMigratedException("Store " + name + " is on other instances")
                    : new InvalidStateStorePartitionException(
                            "Partition " + partition + " of store " + name + " is not on this instance");
        }
        return found;
    }

    /** Asks each local partition that the request names. */
    public <R> StateQueryResult<R> query(StateQueryRequest<R> request) {
        String name = request.getStoreName();
        requireQueryable(name);
        StateQueryResult<R> result = new StateQueryResult<>();
        StateStore global = supervisor.localState().globalStores().get(name);
        if (global != null) {
            result.setGlobalResult(ask(global, request));
            return result;
        }
        if (!request.isAllPartitions()) {
            request.getPartitions()
                    .forEach(partition -> result.addResult(
                            partition,
                            QueryResult.forFailure(
                                    FailureReason.NOT_PRESENT, "Partition " + partition + " is not on this instance")));
        }
        for (LocalTask task : holders(name)) {
            if (request.isAllPartitions()
                    || request.getPartitions().contains(task.id().partition())) {
                result.addResult(
                        task.id().partition(),
                        request.isRequireActive() && task.phase() != LocalTask.Phase.RUNNING
                                ? QueryResult.forFailure(
                                        FailureReason.NOT_ACTIVE, "Task " + task.id() + " is " + task.phase())
                                : ask(
                                        Objects.requireNonNull(
                                                task.core().stores().get(name)),
                                        request));
            }
        }
        return result;
    }

    private <R> QueryResult<R> ask(StateStore store, StateQueryRequest<R> request) {
        try {
            return store.query(
                    request.getQuery(),
                    request.isRequireActive() ? PositionBound.unbounded() : request.getPositionBound(),
                    new QueryConfig(
                            request.executionInfoEnabled(),
                            request.isolationLevel().orElseGet(this::defaultIsolation)));
        } catch (StreamsException e) {
            return QueryResult.forFailure(FailureReason.STORE_EXCEPTION, e.toString());
        }
    }

    /** Combines the position and the changelog end of each local store partition. */
    public <L> Map<String, Map<Integer, L>> lags(BiFunction<Long, Long, L> combine) {
        List<LocalTask> tasks = supervisor.localState().tasks();
        Map<TopicPartition, Long> ends = Brokers.await(supervisor
                .instance()
                .brokers()
                .endOffsets(
                        tasks.stream()
                                .flatMap(task -> task.changelogs().keySet().stream())
                                .toList(),
                        new ListOffsetsOptions()));
        Map<String, Map<Integer, L>> lags = new TreeMap<>();
        tasks.forEach(task -> task.changelogs().forEach((changelog, store) -> {
            long end = ends.getOrDefault(changelog, 0L);
            lags.computeIfAbsent(store, key -> new TreeMap<>())
                    .put(
                            changelog.partition(),
                            combine.apply(
                                    task.phase() == LocalTask.Phase.RUNNING ? end : task.position(changelog), end));
        }));
        return lags;
    }
}
