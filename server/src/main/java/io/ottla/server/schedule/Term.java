package io.ottla.server.schedule;

import io.ottla.actors.time.Uptime;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Tally;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.limits.retry.Backoff;
import io.ottla.parts.PartContext;
import io.ottla.parts.worker.Threads;
import io.ottla.protocol.Broker;
import io.ottla.server.schedule.state.Entry;
import io.ottla.server.schedule.state.Move;
import io.ottla.server.schedule.state.Timetable;
import io.ottla.storage.LogView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of the node that leads the topic of scheduled records, for one leader epoch. One thread moves the due records. A second one
 * moves those of suspect lanes, so that a topic which hangs or refuses delays no other. Thread-safe.
 */
final class Term implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Term.class);
    private static final long TICK_MS = 25;
    private static final long STATUS_EVERY_MS = 250;
    private static final long CANCEL_TIMEOUT_MS = 10_000;
    private static final Backoff PAUSES = new Backoff(50, 2_000);

    final Schedule schedule;

    private final PartContext node;
    private final Broker broker;
    private final LongAdder delivered;
    private final Mover usual;
    private final Mover suspects;
    private final Mover cancels;
    private final Tally heap = HeapAccount.OF_PROCESS.tally();
    private final RateLimitedLog failures = RateLimitedLog.onceAMinute(LOG::warn);

    private volatile boolean loaded;
    private volatile boolean closed;
    private volatile List<Timetable.Status> status = List.of();
    private volatile @Nullable Failure failure;
    private long countedMs;

    /** Why no record is moved, and since when. */
    record Failure(String reason, long sinceMs) {}

    Term(PartContext node, Broker broker, ScheduleLog log, LongAdder delivered) {
        this.node = node;
        this.broker = broker;
        this.delivered = delivered;
        schedule = new Schedule(log);
        usual = new Mover("due", schedule, node, broker);
        suspects = new Mover("retry", schedule, node, broker);
        cancels = new Mover("cancel", schedule, node, broker);
    }

    /** Works until the epoch is over, or until {@link #close}. */
    void run() {
        try {
            repeat(this::load, () -> !loaded, true);
            Threads.daemon("ottla-mover-retry", () -> move(suspects, true)).start();
            move(usual, false);
        } finally {
            close();
        }
    }

    private boolean load() {
        count();
        if (!HeapAccount.OF_PROCESS.admitsLoad(HeapShare.SCHEDULED_RECORDS, "the scheduled records", heap.bytes())) {
            throw new KafkaException("the heap has no room for the scheduled records. " + HeapAccount.REMEDY);
        }
        LogView log = schedule.log.view();
        boolean read = schedule.readTowards(log.highWatermark());
        // A new leader's high watermark may still lie before records that its predecessor has acknowledged.
        loaded = log.highWatermark() >= schedule.log.electedAtOffset
                && (!read || schedule.ask(_ -> schedule.log.position()) >= log.highWatermark());
        return read || loaded;
    }

    private void move(Mover mover, boolean ofSuspects) {
        try (mover) {
            repeat(() -> step(mover, ofSuspects), () -> true, !ofSuspects);
        }
    }

    /** Returns whether there was work. */
    private boolean step(Mover mover, boolean ofSuspects) {
        if (!ofSuspects) {
            schedule.catchUp();
            count();
        }
        Function<String, Target> targets = Target.lookUp(broker);
        boolean hasWork = schedule.ask(timetable -> timetable.hasWork(ofSuspects, targets, System.currentTimeMillis()));
        // The usual producer starts with the first record, so that this one does not wait for it when it is due.
        if (hasWork || (!ofSuspects && !schedule.ask(Timetable::isEmpty))) {
            requireNoRestore();
            mover.open();
        }
        if (hasWork) {
            schedule.catchUp();
            Move move = schedule.ask(timetable -> timetable.begin(ofSuspects, System.currentTimeMillis()));
            delivered.add(mover.carry(move, targets, true).size());
        }
        return hasWork;
    }

    private void requireNoRestore() {
        node.awaitedRestore().ifPresent(why -> {
            throw new KafkaException(why);
        });
    }

    private void repeat(BooleanSupplier step, BooleanSupplier goesOn, boolean reports) {
        long pauseMs = 0;
        while (!closed && schedule.log.leads() && goesOn.getAsBoolean()) {
            try {
                boolean worked = step.getAsBoolean();
                failure = reports ? null : failure;
                pauseMs = 0;
                Threads.pause(worked ? 0 : TICK_MS);
            } catch (RuntimeException thrown) {
                LOG.debug("a move of scheduled records has failed", thrown);
                if (reports) {
                    note(thrown);
                }
                pauseMs = PAUSES.nextMs(pauseMs);
                Threads.pause(pauseMs);
            }
        }
    }

    /** A failover fails a move or two, so only a failure that lasts is logged. */
    private void note(RuntimeException thrown) {
        Failure before = failure;
        long nowMs = System.currentTimeMillis();
        Throwable cause = Objects.requireNonNullElse(thrown.getCause(), thrown);
        Failure now = new Failure(
                Objects.requireNonNullElse(cause.getMessage(), cause.toString()),
                before == null ? nowMs : before.sinceMs());
        failure = now;
        if (nowMs - now.sinceMs() > ScheduleReport.PATIENCE_MS) {
            failures.warn(System.nanoTime(), "scheduled records are not delivered: " + now.reason());
        }
    }

    private void count() {
        if (countedMs == 0 || Uptime.ms() - countedMs >= STATUS_EVERY_MS) {
            countedMs = Uptime.ms();
            List<Timetable.Status> lanes = schedule.ask(Timetable::status);
            status = lanes;
            heap.set(lanes.stream()
                    .collect(Collectors.toMap(
                            lane -> Intake.holder(
                                    lane.name().writer(), lane.name().topic()),
                            Timetable.Status::heapBytes,
                            Long::sum)));
        }
    }

    /**
     * Cancels a record. Blocks.
     *
     * @return false if it was delivered, replaced or cancelled first
     * @throws KafkaException if the outcome is unknown
     */
    boolean cancel(Entry entry) {
        synchronized (cancels) {
            long deadlineMs = Uptime.ms() + CANCEL_TIMEOUT_MS;
            while (schedule.ask(_ -> entry.isPending())) {
                if (closed || Uptime.ms() > deadlineMs) {
                    throw new KafkaException("the record is being delivered, or the leader changes");
                }
                requireNoRestore();
                Optional<Move> move = schedule.ask(timetable -> timetable.beginCancel(entry));
                if (move.isEmpty()) {
                    Threads.pause(TICK_MS);
                    schedule.catchUp();
                } else if (!cancels.carry(move.get(), Target.lookUp(broker), false)
                        .isEmpty()) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Whether the index has all that the log had when the epoch began. */
    boolean isLoaded() {
        return loaded && !closed;
    }

    /** The figures of the lanes, as of a moment ago. */
    List<Timetable.Status> status() {
        return loaded ? status : List.of();
    }

    Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public void close() {
        closed = true;
        Stream.of(usual, suspects, cancels).forEach(Mover::close);
        heap.close();
    }
}
