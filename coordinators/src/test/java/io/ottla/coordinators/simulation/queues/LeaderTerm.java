package io.ottla.coordinators.simulation.queues;

import io.ottla.actors.reply.Reply;
import io.ottla.actors.simulation.cluster.ReplicaAccess;
import io.ottla.coordinators.delivery.state.Acknowledgement;
import io.ottla.coordinators.delivery.state.AcknowledgementType;
import io.ottla.coordinators.delivery.state.Acquired;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.Demand;
import io.ottla.coordinators.delivery.state.LeaseAnswer;
import io.ottla.coordinators.delivery.state.LeaseCall;
import io.ottla.coordinators.delivery.state.LetterRules;
import io.ottla.coordinators.delivery.state.Receipt;
import io.ottla.coordinators.delivery.state.Run;
import io.ottla.coordinators.delivery.state.Selection;
import io.ottla.coordinators.delivery.state.SharePartition;
import io.ottla.coordinators.delivery.state.StateCall;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.storage.epoch.EpochStart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.Errors;

/** A share partition during one leadership of its records: the glue that its actor is in a real node. It checks Q1. */
final class LeaderTerm implements SharePartition.Host {
    static final int LOCK_MS = 300;
    private static final int BATCH_RECORDS = 3;
    private static final long LETTER_PATIENCE_MS = 200;

    final ReplicaAccess leadership;
    private final QueueWorld world;
    private final SharePartition partition;
    private final Map<Long, Lock> locks = new HashMap<>();
    private long nextLettersMs;

    private record Lock(String member, long untilMs) {}

    LeaderTerm(QueueWorld world, ReplicaAccess leadership) {
        this.world = world;
        this.leadership = leadership;
        this.partition = new SharePartition(
                QueueWorld.ID, world.keeps(QueueRule.FENCE_LEADERS) ? leadership.epoch() : 0, this, world.nowMs());
    }

    @Override
    public DeliveryRules rules() {
        return new DeliveryRules(
                world.keeps(QueueRule.LOCKS_END) ? LOCK_MS : 1_000_000,
                4,
                60,
                false,
                true,
                "earliest",
                new LetterRules("", true, Optional.empty(), true),
                20,
                30,
                50,
                world.isOrdered());
    }

    @Override
    public long wallMs() {
        return world.nowMs();
    }

    @Override
    public long draw() {
        // The writer's number fences a former leader too.
        return world.keeps(QueueRule.FENCE_LEADERS) ? world.cluster().random().nextLong(1, Long.MAX_VALUE) : 1;
    }

    @Override
    public long resetOffset() {
        return 0;
    }

    @Override
    public List<EpochStart> epochs() {
        return leadership.lasts() ? leadership.log().epochStarts() : List.of();
    }

    void tick() {
        if (partition.nextDeadlineMs() <= world.nowMs()) {
            partition.onTime(world.nowMs());
        }
        sendLetters();
        partition.takeCall(world.nowMs()).ifPresent(this::send);
    }

    private void send(StateCall call) {
        if (!world.keeps(QueueRule.ANSWER_WHEN_STORED) && call.request() instanceof StateRequest.Write) {
            answered(call, StateAnswer.of(Errors.NONE));
        }
        world.send(leadership.node(), QueueWorld.STATES, node -> {
            Reply<StateAnswer> reply = answer -> reply(node, () -> answered(call, answer));
            world.coordinator(node)
                    .ifPresentOrElse(
                            term -> term.call(call.request(), reply),
                            () -> reply.complete(StateAnswer.of(Errors.NOT_COORDINATOR)));
        });
    }

    private void answered(StateCall call, StateAnswer answer) {
        if (answer.error() == Errors.NONE) {
            world.promises.confirmed(
                    call.request() instanceof StateRequest.Write write ? write.state() : answer.state());
        }
        int load = partition.loads();
        partition.answered(call, answer, world.nowMs());
        if (partition.loads() != load) {
            locks.clear();
        }
    }

    /** An answer may still be taken when the leadership has ended, because the actor hears of that later. */
    private void reply(int from, Runnable arrival) {
        world.cluster().send(from, leadership.node(), () -> {
            if (leadership.isSameProcess()) {
                arrival.run();
            }
            if (leadership.lasts()) {
                tick();
            }
        });
    }

    private void sendLetters() {
        if (world.nowMs() < nextLettersMs || partition.failed().isEmpty()) {
            return;
        }
        nextLettersMs = world.nowMs() + LETTER_PATIENCE_MS;
        int load = partition.loads();
        for (Run run : partition.failed()) {
            if (!world.keeps(QueueRule.LETTER_FIRST)) {
                partition.buried(List.of(run), load, world.nowMs());
            }
            world.send(
                    leadership.node(),
                    QueueWorld.LETTERS,
                    node -> world.cluster()
                            .leadership(node, QueueWorld.LETTERS)
                            .ifPresent(log -> log.append(run.first(), error -> {
                                if (error == Errors.NONE) {
                                    LongStream.rangeClosed(run.first(), run.last())
                                            .forEach(world.promises::letterCommitted);
                                    reply(node, () -> partition.buried(List.of(run), load, world.nowMs()));
                                }
                            })));
        }
    }

    List<Acquired> fetch(Demand demand) {
        Optional<Selection> found = select(demand);
        if (!world.keeps(QueueRule.ONE_HOLDER)) {
            select(new Demand("another", 1, true)).ifPresent(other -> acquire("another", other));
        }
        return found.map(selection -> acquire(demand.member(), selection)).orElse(List.of());
    }

    private Optional<Selection> select(Demand demand) {
        long end = leadership.log().highWatermark();
        partition.scanKeys(end).ifPresent(scan -> {
            for (long offset = scan.nextOffset(); offset < end && scan.wantsMore(); offset = scan.nextOffset()) {
                OptionalInt key = world.keeps(QueueRule.READ_KEYS) ? QueueWorld.keyOf(offset) : OptionalInt.empty();
                scan.note(offset, key.isEmpty() ? null : new byte[] {(byte) key.getAsInt()});
            }
        });
        Optional<Selection> found = partition.select(demand, end);
        found.ifPresent(selection -> {
            for (long base = selection.nextOffset(); base < end && !selection.isFull(); base += BATCH_RECORDS) {
                selection.offer(base, Math.min(end, base + BATCH_RECORDS) - 1, true);
            }
        });
        return found;
    }

    private List<Acquired> acquire(String member, Selection selection) {
        List<Acquired> acquired = partition.acquire(selection, world.nowMs());
        partition.skip(selection, world.nowMs());
        acquired.forEach(range -> LongStream.rangeClosed(range.first(), range.last())
                .forEach(offset -> {
                    Lock before = locks.put(offset, new Lock(member, world.nowMs() + rules().lockMs()));
                    world.promises.check(
                            before == null || before.untilMs() <= world.nowMs(),
                            "Q1: " + member + " gets offset " + offset + " from " + before);
                    world.promises.delivered(offset, leadership.epoch());
                    world.promises.isNotLeased(offset, leadership.epoch());
                }));
        return acquired;
    }

    void acknowledge(String member, List<Acknowledgement> verdicts) {
        List<Acknowledgement> held =
                verdicts.stream().filter(one -> holds(member, one.first())).toList();
        AtomicBoolean refused = new AtomicBoolean();
        partition.acknowledge(
                member,
                verdicts,
                receipt -> {
                    refused.set(receipt.error() != Errors.NONE);
                    held.stream()
                            .filter(one -> !refused.get()
                                    && (one.verdict() == AcknowledgementType.ACCEPT
                                            || one.verdict() == AcknowledgementType.REJECT))
                            .forEach(one -> world.promises.answered(one.first(), leadership.epoch()));
                },
                world.nowMs());
        if (!refused.get()) {
            held.forEach(one -> locks.put(
                    one.first(),
                    new Lock(
                            member,
                            one.verdict() == AcknowledgementType.RENEW ? world.nowMs() + rules().lockMs() : 0)));
            held.stream()
                    .filter(one -> one.verdict() == AcknowledgementType.ACCEPT)
                    .forEach(one -> world.promises.accepted(one.first()));
        }
        tick();
    }

    /** Decides a call on a lease. {@code answered} gets nothing if the call must be repeated. */
    void lease(String member, LeaseCall call, Consumer<Optional<LeaseAnswer>> answered) {
        if (partition.tally().isEmpty()) {
            answered.accept(Optional.empty());
            return;
        }
        long decidedMs = world.nowMs();
        CompletableFuture<Receipt> stored = new CompletableFuture<>();
        LeaseAnswer answer = partition
                .lease(member, List.of(call), stored::complete, decidedMs)
                .get(0);
        if (answer.status() == LeaseAnswer.Status.TAKEN
                && call.kind() == LeaseCall.Kind.GRANT
                && holds(member, call.offset())) {
            locks.remove(call.offset());
        }
        if (!world.keeps(QueueRule.STORE_LEASES) && answer.leftMs() > 0) {
            stored.complete(Receipt.STORED);
        }
        stored.thenAccept(receipt -> {
            if (receipt.error() == Errors.NONE && answer.status() == LeaseAnswer.Status.TAKEN) {
                world.promises.taken(call, decidedMs + answer.leftMs(), leadership.epoch());
            }
            answered.accept(Optional.of(answer).filter(any -> receipt.error() == Errors.NONE));
        });
        tick();
    }

    /** Decides a call on a dead letter. {@code stored} gets the answer once it holds. */
    void redrive(LetterCall call, Consumer<LetterCall.Answer> stored) {
        if (partition.tally().isPresent()) {
            CompletableFuture<Receipt> receipt = new CompletableFuture<>();
            LetterCall.Answer answer = partition
                    .redrive(List.of(call), 0, receipt::complete, world.nowMs())
                    .getFirst();
            receipt.thenAccept(done -> {
                if (done.error() == Errors.NONE) {
                    stored.accept(answer);
                }
            });
            tick();
        }
    }

    private boolean holds(String member, long offset) {
        Lock lock = locks.get(offset);
        return lock != null && lock.member().equals(member) && lock.untilMs() > world.nowMs();
    }

    void closeSession(String member) {
        locks.values().removeIf(lock -> lock.member().equals(member));
        partition.release(member, world.nowMs());
    }
}
