package io.ottla.coordinators.delivery;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.readers.ViewListener;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.delivery.state.Acknowledgement;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.DeliveryTally;
import io.ottla.coordinators.delivery.state.Emptiness;
import io.ottla.coordinators.delivery.state.LeaseAnswer;
import io.ottla.coordinators.delivery.state.LeaseCall;
import io.ottla.coordinators.delivery.state.QueueFigures;
import io.ottla.coordinators.delivery.state.Receipt;
import io.ottla.coordinators.delivery.state.Run;
import io.ottla.coordinators.delivery.state.SharePartition;
import io.ottla.coordinators.delivery.state.Stall;
import io.ottla.coordinators.delivery.state.StateCall;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.epoch.EpochStart;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one {@link SharePartition} beside the partition's leader. It ends with the leader epoch, and stops when no session and no lease needs it. */
final class SharePartitionActor extends AbstractBehavior<SharePartitionActor.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(SharePartitionActor.class);

    /** An idle share partition writes nothing, so it asks whether the group was reset while a silent member kept its session. */
    private static final long CONFIRM_EVERY_MS = 15_000;

    /** A description reads at most so many slices for their keys. */
    private static final int DESCRIBED_SLICES = 16;

    private final TimerScheduler<Command> timers;
    private final SharePartitionHandle handle;
    private final SharePartitions registry;
    private final DeliveryContext shared;
    private final Supplier<DeliveryRules> rules;
    private final SharePartition partition;
    private final RecordPicker picker;
    private final WaitingFetches fetches;
    private final DeadLetterSender letters;
    private final AtomicBoolean wantsRecords = new AtomicBoolean();
    private final ViewListener listener;
    private final long startedMs = Uptime.ms();
    private long tickAtMs = Long.MAX_VALUE;
    private long answeredAtMs = startedMs;
    private long sessionsLeft;
    private long resetOffset;
    private long keyBytes;

    private SharePartitionActor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            SharePartitionHandle handle,
            SharePartitions registry,
            DeliveryContext shared) {
        super(context);
        this.timers = timers;
        this.handle = handle;
        this.registry = registry;
        this.shared = shared;
        this.rules = shared.rules(handle.id.group());
        this.partition = new SharePartition(handle.id, handle.leaderEpoch, new Surroundings(), startedMs);
        Runnable wake = () -> handle.tell(Prompt.LOOK);
        Supplier<LetterCopies> copies = () -> new LetterCopies(handle, partition, shared.letterLog(), wake);
        this.picker = new RecordPicker(
                handle.id, handle.replica.id().topicPartition(), partition, shared.counters(), copies, wake);
        this.fetches = new WaitingFetches(handle, picker);
        this.letters = new DeadLetterSender(handle, partition, shared, copies.get());
        ActorRef<Command> self = context.getSelf();
        this.listener = () -> {
            if (wantsRecords.compareAndSet(true, false) || handle.view() == null) {
                self.tell(Prompt.LOOK);
            }
        };
        handle.replica.listen(listener);
    }

    static Behavior<Command> create(SharePartitionHandle handle, SharePartitions registry, DeliveryContext shared) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new SharePartitionActor(context, timers, handle, registry, shared)));
    }

    /** What a share partition can be told. */
    sealed interface Command {}

    /** A fetch has come to the partition at this index of its round. */
    record Visit(ShareFetch fetch, int index) implements Command {}

    record Acknowledge(String member, List<Acknowledgement> verdicts, Reply<Receipt> reply) implements Command {}

    record Lease(String member, List<LeaseCall> calls, Reply<ShareDelivery.Leased> reply) implements Command {}

    record Redrive(List<LetterCall> calls, Reply<ShareDelivery.Redriven> reply) implements Command {}

    /** Adds to the figures of an ordered queue what waits for keys. */
    record DescribeKeys(QueueFigures figures, Reply<QueueFigures> reply) implements Command {}

    record Confirm(Reply<Receipt> reply) implements Command {}

    /** A session gives its handle back. */
    record Leave(String member) implements Command {}

    record LettersAnswered(String topic, List<Run> covered, int load, Errors error) implements Command {}

    private record StateAnswered(StateCall call, StateAnswer answer) implements Command {}

    /** The state that was read has no start offset, and this is where the reset policy begins. */
    private record ResetFound(StateAnswered read, long offset) implements Command {}

    private enum Prompt implements Command {
        /** The log or the leadership has changed. */
        LOOK,
        TICK
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Visit.class, this::onVisit)
                .onMessage(Acknowledge.class, message -> step(nowMs -> acknowledge(message, nowMs)))
                .onMessage(Lease.class, message -> step(nowMs -> lease(message, nowMs)))
                .onMessage(Redrive.class, message -> step(nowMs -> redrive(message, nowMs)))
                .onMessage(DescribeKeys.class, message -> step(nowMs -> describeKeys(message, nowMs)))
                .onMessage(Confirm.class, message -> step(nowMs -> partition.confirm(message.reply(), nowMs)))
                .onMessage(Leave.class, message -> step(nowMs -> leave(message, nowMs)))
                .onMessage(LettersAnswered.class, message -> step(nowMs -> letters.answered(message, nowMs)))
                .onMessage(StateAnswered.class, message -> step(nowMs -> onStateAnswered(message, nowMs)))
                .onMessage(ResetFound.class, message -> step(nowMs -> onResetFound(message, nowMs)))
                .onMessage(
                        Prompt.class,
                        prompt -> step(nowMs -> tickAtMs = prompt == Prompt.TICK ? Long.MAX_VALUE : tickAtMs))
                .onSignal(PostStop.class, stop -> {
                    handle.replica.unlisten(listener);
                    registry.memory.add(handle.payer, -keyBytes);
                    return this;
                })
                .build();
    }

    private Behavior<Command> onVisit(Visit visit) {
        Behavior<Command> next = step(nowMs -> {
            fetches.add(visit.fetch());
            if (nowMs - answeredAtMs > CONFIRM_EVERY_MS) {
                answeredAtMs = nowMs;
                partition.confirm(receipt -> {}, nowMs);
            }
        });
        visit.fetch().visit(visit.index() + 1);
        return next;
    }

    private void acknowledge(Acknowledge message, long nowMs) {
        partition.acknowledge(
                message.member(),
                message.verdicts(),
                receipt -> {
                    if (receipt.error() == Errors.NONE) {
                        message.verdicts()
                                .forEach(one -> shared.counters().add(one.verdict(), one.last() - one.first() + 1));
                    }
                    message.reply().complete(receipt);
                },
                nowMs);
    }

    /** Whether the state is loaded. If not, the message comes again once it is, or is refused. */
    private boolean isLoadedFor(Command message, Consumer<Errors> refuse, long nowMs) {
        if (partition.tally().isPresent()) {
            return true;
        }
        partition.confirm(
                loaded -> {
                    if (loaded.error() == Errors.NONE) {
                        handle.tell(message);
                    } else {
                        refuse.accept(loaded.error());
                    }
                },
                nowMs);
        return false;
    }

    private void redrive(Redrive message, long nowMs) {
        if (isLoadedFor(
                message, error -> message.reply().complete(new ShareDelivery.Redriven(error, List.of())), nowMs)) {
            long logStart = Optional.ofNullable(handle.view())
                    .map(view -> view.log().logStartOffset())
                    .orElse(0L);
            CompletableFuture<Receipt> stored = new CompletableFuture<>();
            List<LetterCall.Answer> answers = partition.redrive(message.calls(), logStart, stored::complete, nowMs);
            var _ = stored.thenAccept(
                    receipt -> message.reply().complete(new ShareDelivery.Redriven(receipt.error(), answers)));
        }
    }

    private void describeKeys(DescribeKeys message, long nowMs) {
        if (!isLoadedFor(message, _ -> message.reply().complete(message.figures()), nowMs)) {
            return;
        }
        PartitionView view = handle.view();
        if (view == null) {
            message.reply().complete(message.figures());
            return;
        }
        try {
            for (int left = DESCRIBED_SLICES; left > 0 && picker.readKeys(view.log(), rules.get()); ) {
                left--;
            }
        } catch (StorageException unreadable) {
            message.reply().complete(message.figures());
            return;
        }
        long unseen = view.log().highWatermark() - partition.limitOffset().orElse(Long.MAX_VALUE);
        message.reply().complete(message.figures().ordered(partition.keyWaits(), Math.max(0, unseen)));
    }

    private void lease(Lease message, long nowMs) {
        if (!isLoadedFor(
                message, error -> message.reply().complete(new ShareDelivery.Leased(error, List.of())), nowMs)) {
            return;
        }
        CompletableFuture<Receipt> stored = new CompletableFuture<>();
        List<LeaseAnswer> answers = partition.lease(message.member(), message.calls(), stored::complete, nowMs);
        for (int i = 0; i < answers.size(); i++) {
            if (answers.get(i).status() == LeaseAnswer.Status.TAKEN) {
                message.calls()
                        .get(i)
                        .kind()
                        .verdict()
                        .ifPresent(verdict -> shared.counters().add(verdict, 1));
            }
        }
        var _ = stored.thenAccept(
                receipt -> message.reply().complete(new ShareDelivery.Leased(receipt.error(), answers)));
    }

    private void leave(Leave leave, long nowMs) {
        sessionsLeft++;
        fetches.remove(leave.member());
        partition.release(leave.member(), nowMs);
    }

    private void onStateAnswered(StateAnswered message, long nowMs) {
        PartitionView view = handle.view();
        boolean unset = message.call().request() instanceof StateRequest.Read
                && message.answer().error() == Errors.NONE
                && message.answer().state().startOffset() < 0;
        if (!unset) {
            answered(message, nowMs);
            return;
        }
        if (view == null) {
            partition.end(Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        RecordPicker.resetOffset(
                        () -> Objects.requireNonNullElse(handle.view(), view).log(),
                        rules.get(),
                        shared.clock().millis())
                .whenComplete((offset, failure) -> handle.tell(
                        failure == null
                                ? new ResetFound(message, offset)
                                : new StateAnswered(message.call(), StateAnswer.of(Errors.KAFKA_STORAGE_ERROR))));
    }

    private void onResetFound(ResetFound found, long nowMs) {
        resetOffset = found.offset();
        answered(found.read(), nowMs);
    }

    private void answered(StateAnswered message, long nowMs) {
        answeredAtMs = nowMs;
        partition.answered(message.call(), message.answer(), nowMs);
        if (message.call().request() instanceof StateRequest.Read
                && message.answer().error() == Errors.NONE
                && partition.loads() == 1) {
            shared.counters().add(ShareCounters.Event.LOAD, 1);
            shared.counters().add(ShareCounters.Event.LOAD_TIME_MS, nowMs - startedMs);
        }
    }

    /** Handles a message, and does whatever has become due. After a failure, the sessions start over with a new share partition. */
    private Behavior<Command> step(LongConsumer work) {
        long nowMs = Uptime.ms();
        try {
            if (handle.view() == null) {
                partition.end(Errors.NOT_LEADER_OR_FOLLOWER);
            }
            partition.onTime(nowMs);
            work.accept(nowMs);
            proceed(nowMs);
        } catch (RuntimeException failure) {
            LOG.error(
                    "a share partition has failed: group={} partition={}",
                    handle.id.group(),
                    handle.replica.id().topicPartition(),
                    failure);
            partition.end(Errors.UNKNOWN_SERVER_ERROR);
        }
        boolean ended = partition.ending() != Errors.NONE;
        show(ended, nowMs);
        registry.memory.add(handle.payer, partition.keyBytes() - keyBytes);
        keyBytes = partition.keyBytes();
        if (ended) {
            handle.replica.unlisten(listener);
            fetches.refuseAll(partition.ending());
        }
        return sessionsLeft > 0 && partition.isSettled() && registry.forgetIfUnused(handle, sessionsLeft)
                ? stop()
                : this;
    }

    private void show(boolean ended, long nowMs) {
        Optional<DeliveryTally> tally = partition.tally();
        PartitionView view = handle.view();
        boolean behindLimit = view != null
                && partition.isFull()
                && partition.limitOffset().orElse(Long.MAX_VALUE) < view.log().highWatermark();
        boolean behindTransaction = view != null
                && view.log().lastStableOffset() < view.log().highWatermark()
                && rules.get().committedOnly();
        Optional<Stall> atLimit = tally.flatMap(counted ->
                fetches.atLimit(counted, partition::oldestHolder, behindLimit, partition.isFullOfKeys(), nowMs));
        handle.show(new SharePartitionHandle.Shown(
                tally,
                letters.written(),
                partition.stall().or(letters::stall).or(fetches::stall).or(() -> atLimit),
                partition.stall().isPresent() || (letters.stall().isPresent() && partition.isFull()),
                tally.map(counted -> fetches.emptiness(counted, behindLimit, behindTransaction))
                        .orElse(Emptiness.NO_RECORDS),
                ended));
    }

    private Behavior<Command> stop() {
        partition.end(Errors.NOT_LEADER_OR_FOLLOWER);
        return Behaviors.stopped();
    }

    private void proceed(long nowMs) {
        // The flag is set before the view is read, so that no later view goes unnoticed.
        wantsRecords.set(!fetches.isEmpty());
        PartitionView view = handle.view();
        if (view == null || partition.ending() != Errors.NONE) {
            return;
        }
        DeliveryRules now = rules.get();
        letters.sendIfDue(view.log(), now, nowMs);
        if (fetches.serve(view.log(), now)) {
            getContext().getSelf().tell(Prompt.LOOK);
        }
        partition
                .takeCall(nowMs)
                .ifPresent(call ->
                        shared.states().call(call.request(), answer -> handle.tell(new StateAnswered(call, answer))));
        long deadlineMs = Math.min(partition.nextDeadlineMs(), letters.nextDeadlineMs());
        if (deadlineMs < tickAtMs) {
            tickAtMs = deadlineMs;
            timers.startSingleTimer(Prompt.TICK, Duration.ofMillis(Math.max(nowMs, deadlineMs) - nowMs));
        }
    }

    private final class Surroundings implements SharePartition.Host {
        @Override
        public DeliveryRules rules() {
            return rules.get();
        }

        @Override
        public long resetOffset() {
            return resetOffset;
        }

        @Override
        public long wallMs() {
            return shared.clock().millis();
        }

        @Override
        public long draw() {
            return ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        }

        @Override
        public List<EpochStart> epochs() {
            PartitionView view = handle.view();
            return view == null ? List.of() : view.log().epochStarts();
        }

        @Override
        public boolean hasRoom() {
            return registry.memory.hasRoom(handle.payer);
        }

        @Override
        public void locksExpired(long records) {
            shared.counters().add(ShareCounters.Event.LOCK_TIMEOUT, records);
            handle.counters.add(ShareCounters.Event.LOCK_TIMEOUT, records);
        }

        @Override
        public void acquired(long records) {
            handle.counters.add(ShareCounters.Event.ACQUISITION, 1);
            handle.counters.add(ShareCounters.Event.DELIVERED_RECORD, records);
        }
    }
}
