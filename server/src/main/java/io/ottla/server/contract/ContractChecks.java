package io.ottla.server.contract;

import io.ottla.actors.time.Uptime;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.fairness.Turns;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.parts.ContractCounts;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.records.Contracts;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.contract.Breach;
import io.ottla.records.contract.Contract;
import io.ottla.records.contract.ContractCheck;
import io.ottla.server.contract.Check.Step;
import io.ottla.server.schedule.Intake;
import io.ottla.storage.append.Rejection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.TimestampType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the checks of a node. The batches of a connection form a line, which keeps their order and uses one thread at a time. Principals
 * take turns, and so do the lines of a principal (safety rule X3). The port's memory for requests bounds the lines. Thread-safe.
 */
final class ContractChecks implements Contracts, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ContractChecks.class);

    /** Each thread may hold a decoded value, which is a 32nd of the heap. */
    private static final int TURNS =
            Math.max(2, Math.min(6, Runtime.getRuntime().availableProcessors() / 2));

    /** Both kinds of turns have a reserve for other principals. */
    private static final int THREADS = TURNS + (TURNS + 1) / 2 + 2;

    private static final long OUTAGE_MS = 30_000;
    /** Takes turns as a principal does. */
    private static final String NEW_CONTRACTS = "new contracts";

    private static final String NO_REGISTRY = "the schema registry's topic cannot be read";

    private final RegistryView registry;
    private final ContractCounts counts;
    private final Supplier<Intake> intake;
    private final ReadMemory memory = new ReadMemory(HeapShare.CONTRACT_CHECKS, HeapShare.CONTRACT_CHECKS.bytes());
    private final Turns turns = new Turns(TURNS);

    /** A check cannot pause within a record, so the slow ones wait only for each other. */
    private final Turns slowTurns = new Turns(1);

    private final Map<String, Line> lines = new ConcurrentHashMap<>();
    private final ThreadPoolExecutor threads;
    private volatile boolean closed;

    /** When a batch last waited for the registry in vain; forgotten when it answers. */
    private volatile long failedAtMs = Long.MIN_VALUE;

    private record Waiting(Check check, Consumer<Verdict> then) {}

    ContractChecks(RegistryView registry, ContractCounts counts, Supplier<Intake> intake) {
        this.intake = intake;
        this.registry = registry;
        this.counts = counts;
        threads = new ThreadPoolExecutor(THREADS, THREADS, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, "ottla-contracts");
            thread.setDaemon(true);
            return thread;
        });
        threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public boolean holds(ClientConnection connection, String topic) {
        Line line = lines.isEmpty() ? null : lines.get(connection.id());
        return line != null && line.topics.containsKey(topic);
    }

    @Override
    public void check(Batch batch, Consumer<Verdict> then) {
        ClientConnection connection = batch.context().connection();
        Contract contract = Contract.of(batch.partition().topic(), batch.settings());
        KnownSchemas known = registry.peek();
        boolean scheduled = contract.topic().equals(ScheduledTopic.NAME);
        if (known != null
                && !scheduled
                && !holds(connection, contract.topic())
                && IdSkim.admits(batch.records().buffer(), contract, id -> known.hasAdmitted(contract, id))) {
            then.accept(Verdict.PASSED);
            return;
        }
        String principal = batch.context().caller().principal().toString();
        Function<Batch, Check> ofContract = one -> new BatchCheck(
                one, Contract.of(one.partition().topic(), one.settings()), registry, memory.account(principal), counts);
        Waiting waiting = new Waiting(
                scheduled
                        ? new ScheduleCheck(batch, intake, ofContract, memory.account(principal))
                        : ofContract.apply(batch),
                then);
        Line line = lines.get(connection.id());
        if (line == null || !line.join(waiting)) {
            line = new Line(connection.id(), principal, waiting);
            lines.put(connection.id(), line);
            line.work(waiting);
        }
    }

    /** Judges one record that is yet to be sent, and blocks meanwhile. Empty if it passes, or if the node cannot tell. */
    Optional<Breach> preview(String principal, Contract contract, ProducerRecord<byte[], byte[]> record) {
        var read = new ConsumerRecord<>(
                record.topic(),
                0,
                0,
                0,
                TimestampType.CREATE_TIME,
                -1,
                -1,
                record.key(),
                record.value(),
                record.headers(),
                Optional.empty());
        Optional<Breach> breach = judgeInTurn(principal, contract, read);
        if (breach.filter(Breach::mayBeOutdated).isEmpty()) {
            return breach;
        }
        if (failedAtMs > Uptime.ms() - OUTAGE_MS) {
            return Optional.empty();
        }
        boolean upToDate = registry.catchUp()
                .completeOnTimeout(false, BatchCheck.REGISTRY_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
        failedAtMs = upToDate ? Long.MIN_VALUE : Uptime.ms();
        return upToDate ? judgeInTurn(principal, contract, read) : Optional.empty();
    }

    private Optional<Breach> judgeInTurn(String principal, Contract contract, ConsumerRecord<byte[], byte[]> record) {
        Function<DecodeLimit, Optional<Breach>> judge =
                limit -> new ContractCheck(contract, registry.known(), limit, id -> {}).judge(record);
        if (contract.isOfIds()) {
            return judge.apply(DecodeLimit.OF_NODE);
        }
        Optional<Breach> brief = await(turns, principal, () -> judge.apply(DecodeLimit.BRIEF));
        return brief.filter(breach -> breach.cause() == Breach.Cause.UNCHECKABLE)
                        .isEmpty()
                ? brief
                : await(slowTurns, principal, () -> judge.apply(DecodeLimit.OF_NODE));
    }

    /** While a turn is free, the work runs on the calling thread. A thread switch costs more than most checks. */
    private <T> T await(Turns kind, String principal, Supplier<T> work) {
        return kind.run(principal, threads, work).toCompletableFuture().join();
    }

    /** Why contracts cannot check records, by topic. During an outage of the registry, the schemas that the node knows count. */
    CompletionStage<Map<String, String>> findUncheckable(List<Contract> contracts) {
        Supplier<Map<String, String>> search = () -> {
            Map<String, String> faults = new HashMap<>();
            contracts.forEach(contract -> new ContractCheck(contract, registry.known(), DecodeLimit.OF_NODE, _ -> {})
                    .findUncheckable()
                    .ifPresent(why -> faults.put(contract.topic(), why)));
            return faults;
        };
        return CompletableFuture.supplyAsync(registry::catchUp, threads)
                .thenCompose(
                        read -> read.completeOnTimeout(false, BatchCheck.REGISTRY_TIMEOUT_MS, TimeUnit.MILLISECONDS))
                .thenCompose(_ ->
                        slowTurns.hold(NEW_CONTRACTS, threads, () -> CompletableFuture.supplyAsync(search, threads)))
                .exceptionally(failure -> {
                    log.warn("the schemas of a new contract could not be tried", failure);
                    return Map.of();
                });
    }

    /** Reads the newest registrations, without waiting for them. */
    void refresh() {
        var _ = registry.catchUp().thenAccept(read -> failedAtMs = read ? Long.MIN_VALUE : Uptime.ms());
    }

    /** The port outlives this, and its batches still need verdicts. So the threads end only when they are idle. */
    @Override
    public void close() {
        closed = true;
        threads.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
        memory.close();
    }

    /** The batches of one connection that await their verdicts. It ends when it is empty. */
    private final class Line {
        private final String connection;
        private final String principal;
        private final Deque<Waiting> queue = new ArrayDeque<>();
        private final Map<String, Integer> topics = new ConcurrentHashMap<>();

        /** When each partition last had a batch refused for now. The batches that had come by then must not overtake it. */
        private final Map<TopicPartition, Long> refusedBefore = new HashMap<>();

        private long joined;
        private long left;

        Line(String connection, String principal, Waiting first) {
            this.connection = connection;
            this.principal = principal;
            append(first);
        }

        /** Returns false if the line has ended. */
        synchronized boolean join(Waiting waiting) {
            boolean open = !queue.isEmpty();
            if (open) {
                append(waiting);
            }
            return open;
        }

        private void append(Waiting waiting) {
            queue.add(waiting);
            joined++;
            topics.merge(waiting.check().batch().partition().topic(), 1, Integer::sum);
        }

        private synchronized boolean isBehindRefused(Check check) {
            return left < refusedBefore.getOrDefault(check.batch().partition(), 0L);
        }

        void work(Waiting first) {
            Check check = first.check();
            (check.isSlow() ? slowTurns : turns)
                    .hold(principal, threads, () -> CompletableFuture.supplyAsync(() -> slice(check), threads))
                    .whenCompleteAsync(
                            (step, failure) -> proceed(first, failure == null ? step : failed(check, failure)),
                            threads);
        }

        private Step slice(Check check) {
            if (closed) {
                return check.giveUp("the node stops");
            }
            return isBehindRefused(check) ? check.giveUp("the batch before this one was refused") : check.advance();
        }

        private Step failed(Check check, Throwable failure) {
            log.error(
                    "the check of a contract failed partition={}", check.batch().partition(), failure);
            return check.giveUp("the check has failed; see the node's log");
        }

        private void proceed(Waiting first, Step step) {
            switch (step) {
                case DONE -> finish(first);
                case PAUSED -> work(first);
                case NEEDS_REGISTRY -> awaitRegistry(first);
            }
        }

        /** During an outage, batches do not wait one after another, and those of a contract that only counts do not wait at all. */
        private void awaitRegistry(Waiting first) {
            Check check = first.check();
            if (failedAtMs > check.arrivedMs() - (check.refuses() ? 0 : OUTAGE_MS)) {
                proceed(first, check.giveUp(NO_REGISTRY));
                return;
            }
            long leftMs = check.deadlineMs() - Uptime.ms();
            var _ = registry.catchUp()
                    .completeOnTimeout(false, Math.min(BatchCheck.REGISTRY_TIMEOUT_MS, leftMs), TimeUnit.MILLISECONDS)
                    .thenAcceptAsync(
                            read -> {
                                failedAtMs = read ? Long.MIN_VALUE : Uptime.ms();
                                if (read) {
                                    check.caughtUp();
                                }
                                proceed(first, read ? Step.PAUSED : check.giveUp(NO_REGISTRY));
                            },
                            threads);
        }

        /** The batch goes to its partition before it leaves the line, so that the event loop cannot send a later one first. */
        private void finish(Waiting first) {
            TopicPartition partition = first.check().batch().partition();
            Verdict verdict = first.check().verdict();
            first.check().close();
            synchronized (this) {
                if (verdict.objection() != null
                        && verdict.objection().reason() == Rejection.CONTRACT_UNDECIDED
                        && !isBehindRefused(first.check())) {
                    refusedBefore.put(partition, joined);
                }
            }
            try {
                first.then().accept(verdict);
            } finally {
                leave(partition.topic());
            }
        }

        private void leave(String topic) {
            Waiting next;
            synchronized (this) {
                queue.remove();
                left++;
                topics.computeIfPresent(topic, (name, count) -> count == 1 ? null : count - 1);
                next = queue.peek();
            }
            if (next == null) {
                lines.remove(connection, this);
            } else {
                work(next);
            }
        }
    }
}
