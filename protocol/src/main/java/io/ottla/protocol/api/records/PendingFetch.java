package io.ottla.protocol.api.records;

import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.readers.DataWaiter;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.reply.WakeUps;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.WrongLeader;
import io.ottla.protocol.fetch.Consumer;
import io.ottla.protocol.fetch.FetchContext;
import io.ottla.protocol.fetch.FetchPosition;
import io.ottla.protocol.fetch.NearReplicas;
import io.ottla.protocol.fetch.PartitionRead;
import io.ottla.protocol.fetch.PartitionReader;
import io.ottla.protocol.fetch.ReadBudget;
import io.ottla.protocol.metrics.TrafficMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One fetch in progress. If a read returns too little, it registers with its partitions and reads again when one grows.
 * On timeout it responds with what is available. It holds no file between reads.
 *
 * <p>Lives on its connection's event loop; partitions call from their own threads.
 */
final class PendingFetch {
    private static final Logger LOG = LoggerFactory.getLogger(PendingFetch.class);

    /** A fetch waits so long for the reads from disk that it has begun, so that their records share a response. */
    private static final int DISK_READ_TIMEOUT_MS = 250;

    private final Broker broker;
    private final PartitionReader reader;
    private final TrafficMetrics traffic;
    private final RequestContext context;
    private final FetchContext fetch;
    private final Consumer consumer;
    private final FetchLimits limits;
    private final Reply<FetchResponseData> reply;
    private final List<FetchPosition> positions;
    private final List<Waiter> waiters = new ArrayList<>();
    private final AtomicBoolean rereadScheduled = new AtomicBoolean();
    private ClientConnection.@Nullable Cancellable timeout;
    private volatile boolean answered;

    PendingFetch(
            Broker broker,
            PartitionReader reader,
            TrafficMetrics traffic,
            RequestContext context,
            FetchContext fetch,
            Consumer consumer,
            FetchLimits limits,
            Reply<FetchResponseData> reply) {
        this.broker = broker;
        this.reader = reader;
        this.traffic = traffic;
        this.context = context;
        this.fetch = fetch;
        this.consumer = consumer;
        this.limits = limits;
        this.reply = reply;
        this.positions = fetch.positions();
    }

    /** Reads for the first time. */
    void start() {
        ReadBudget budget = new ReadBudget(limits.maxBytes());
        List<PartitionRead> reads = readAll(budget);
        Optional<CompletionStage<?>> loaded = budget.loaded();
        if (loaded.isEmpty()) {
            begin(reads);
            return;
        }
        reads.forEach(PartitionRead::release);
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        ClientConnection.Cancellable patience =
                context.connection().schedule(() -> due.complete(true), DISK_READ_TIMEOUT_MS);
        loaded.get().thenRun(() -> due.complete(true));
        due.minimalCompletionStage()
                .thenRunAsync(
                        () -> {
                            patience.cancel();
                            unlessAnswered(() -> begin(readAll()));
                        },
                        context.connection().eventLoop());
    }

    private void begin(List<PartitionRead> reads) {
        int maxWaitMs = maxWaitMs(reads);
        if (maxWaitMs <= 0 || isEnough(reads)) {
            answer(reads);
            return;
        }
        timeout = context.connection().schedule(this::expire, maxWaitMs);
        positions.forEach(_ -> waiters.add(new Waiter()));
        await(reads);
        fetch.onSuperseded(() -> context.connection().eventLoop().execute(this::expire));
    }

    private int maxWaitMs(List<PartitionRead> reads) {
        for (PartitionRead read : reads) {
            if (read.isLoading()) {
                return Math.max(limits.maxWaitMs(), broker.settings().get().getInt("remote.fetch.max.wait.ms"));
            }
        }
        return limits.maxWaitMs();
    }

    private void expire() {
        unlessAnswered(() -> answer(readAll()));
    }

    private void readAgain() {
        rereadScheduled.set(false);
        unlessAnswered(() -> {
            List<PartitionRead> reads = readAll();
            if (isEnough(reads)) {
                answer(reads);
            } else {
                await(reads);
            }
        });
    }

    /** Nobody catches what goes wrong in a later read, so it is answered here. */
    private void unlessAnswered(Runnable read) {
        if (answered) {
            return;
        }
        try {
            read.run();
        } catch (RuntimeException failure) {
            LOG.error("a fetch failed connection={}", context.connection().id(), failure);
            if (!answered) {
                end();
                reply.complete(new FetchResponseData().setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code()));
            }
        }
    }

    private List<PartitionRead> readAll() {
        return readAll(new ReadBudget(limits.maxBytes()));
    }

    private List<PartitionRead> readAll(ReadBudget budget) {
        List<PartitionRead> reads = new ArrayList<>(positions.size());
        try {
            for (FetchPosition position : positions) {
                reads.add(reader.read(consumer, position, budget));
            }
            return reads;
        } catch (RuntimeException failure) {
            reads.forEach(PartitionRead::release);
            throw failure;
        }
    }

    private boolean isEnough(List<PartitionRead> reads) {
        long bytes = 0;
        boolean loading = false;
        for (PartitionRead read : reads) {
            if (read.isUrgent() || read.isSealed()) {
                return true;
            }
            bytes += read.bytes();
            loading |= read.isLoading();
        }
        // A client that asks for no least size would spin while records are loaded.
        return reads.isEmpty() || (bytes >= limits.minBytes() && (bytes > 0 || !loading));
    }

    private void await(List<PartitionRead> reads) {
        for (int i = 0; i < reads.size(); i++) {
            PartitionRead read = reads.get(i);
            read.release();
            Waiter waiter = waiters.get(i);
            read.awaited().ifPresent(waiter::register);
        }
    }

    private void answer(List<PartitionRead> reads) {
        end();
        long bytes = 0;
        for (PartitionRead read : reads) {
            bytes += read.bytes();
        }
        boolean admitted = context.quota().admitFetch(bytes);
        FetchContext.Answer answer = admitted ? fetch.answer(reads, Uptime.ms()) : fetch.throttled(Uptime.ms());
        if (!admitted || answer.error() != Errors.NONE) {
            reads.forEach(PartitionRead::release);
        } else {
            reads.forEach(this::count);
        }
        for (PartitionRead read : answer.partitions()) {
            WrongLeader.report(
                    broker,
                    context,
                    read.data().errorCode(),
                    read.topic(),
                    read.key().partition());
        }
        reply.complete(new FetchResponses(broker.metadata().image(), context).of(answer));
    }

    private void end() {
        answered = true;
        if (timeout != null) {
            timeout.cancel();
            fetch.onSuperseded(null);
        }
    }

    private void count(PartitionRead read) {
        if (read.data().errorCode() == Errors.NONE.code()) {
            traffic.fetched(read.topic(), read.bytes());
            if (!consumer.rack().isEmpty()) {
                traffic.racks()
                        .consumed(
                                !NearReplicas.isInRack(broker.metadata().image(), broker.nodeId(), consumer.rack()),
                                read.bytes());
            }
        } else if (broker.metadata().image().topics().topic(read.topic()).isPresent()) {
            traffic.fetchRefused(read.topic(), Errors.forCode(read.data().errorCode()));
        }
    }

    private void scheduleReread() {
        if (!answered && rereadScheduled.compareAndSet(false, true)) {
            context.connection().eventLoop().execute(this::readAgain);
        }
    }

    /** The word left with one partition; left again once the partition has called. */
    private final class Waiter implements DataWaiter {
        private volatile boolean registered;

        void register(PartitionRead.Awaited awaited) {
            if (!registered) {
                registered = true;
                if (awaited.load().isPresent()) {
                    awaited.load().get().thenRun(this::wake);
                } else {
                    awaited.handle().await(new Partition.AwaitData(this, awaited.offset(), consumer.committedOnly()));
                }
            }
        }

        @Override
        public void wake() {
            registered = false;
            if (!answered) {
                WakeUps.soon(PendingFetch.this::scheduleReread);
            }
        }

        @Override
        public boolean finished() {
            return answered || !context.connection().isOpen();
        }
    }
}
