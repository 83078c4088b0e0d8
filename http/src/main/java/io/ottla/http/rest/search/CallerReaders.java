package io.ottla.http.rest.search;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.clients.ClusterClients;
import io.ottla.clients.read.FetchingReader;
import io.ottla.clients.read.RecordReader;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.Call;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;

/** Lends readers of committed records that act as a call's user, so that the brokers apply that user's ACLs and quota. Thread-safe. */
public final class CallerReaders implements AutoCloseable {
    private static final RecordReader.Options READING = new RecordReader.Options(
            IsolationLevel.READ_COMMITTED, RecordReader.Reset.EARLIEST, 2 << 20, 256 << 10, 20);
    private static final int IDLE_SECONDS = 40;

    private final IdleClients<RecordReader> readers;
    private final ReadMemory memory;

    /** No readers yet. */
    public CallerReaders(ClusterClients clients, Supplier<String> clientIds, ReadMemory memory, ActorSystem<?> system) {
        this.memory = memory;
        this.readers = new IdleClients<>(
                caller -> new FetchingReader(clients.as(caller).connections(clientIds.get()), READING),
                CompletableFuture.delayedExecutor(
                        IDLE_SECONDS, TimeUnit.SECONDS, system.dispatchers().lookup(DispatcherSelector.blocking())));
    }

    /** Runs work that may block. */
    public <R> R use(Call call, Function<BoundedRanges, R> work) {
        return readers.use(call.caller(), reader -> {
            try (BoundedRanges ranges = new BoundedRanges(reader, memory.account(Caller.principal(call.caller())))) {
                return work.apply(ranges);
            }
        });
    }

    @Override
    public void close() {
        readers.close();
    }
}
