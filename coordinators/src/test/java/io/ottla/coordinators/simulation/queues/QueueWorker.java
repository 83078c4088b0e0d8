package io.ottla.coordinators.simulation.queues;

import io.ottla.coordinators.delivery.state.Acknowledgement;
import io.ottla.coordinators.delivery.state.AcknowledgementType;
import io.ottla.coordinators.delivery.state.Acquired;
import io.ottla.coordinators.delivery.state.Demand;
import io.ottla.coordinators.delivery.state.LeaseCall;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** A member that accepts, releases, rejects and renews, that is sometimes late, and that sometimes loses its records. At level 4 it also takes leases. */
final class QueueWorker {
    private static final List<AcknowledgementType> VERDICTS = List.of(
            AcknowledgementType.RELEASE,
            AcknowledgementType.RELEASE,
            AcknowledgementType.REJECT,
            AcknowledgementType.RENEW);

    private static final int LEASE_MS = LeaderTerm.LOCK_MS;

    private final QueueWorld world;
    private final String member;
    private final Random random;

    QueueWorker(QueueWorld world, String member) {
        this.world = world;
        this.member = member;
        this.random = world.cluster().random();
    }

    void fetch() {
        Demand demand = new Demand(
                member,
                1 + random.nextInt(10),
                random.nextBoolean(),
                random.nextInt(3) == 0,
                random.nextInt(5) == 0,
                false);
        toLeader(leader -> {
            List<Acquired> acquired = leader.fetch(demand);
            if (!acquired.isEmpty()) {
                world.cluster().send(leader.leadership.node(), world.cluster().outside(), () -> {
                    if (demand.forLeases()) {
                        lease(acquired);
                    } else {
                        work(acquired);
                    }
                });
            }
        });
        world.cluster().time().after(10 + random.nextInt(40), this::fetch);
    }

    private void work(List<Acquired> acquired) {
        List<Acknowledgement> verdicts = acquired.stream()
                .flatMapToLong(range -> LongStream.rangeClosed(range.first(), range.last()))
                .mapToObj(offset -> new Acknowledgement(offset, offset, verdict()))
                .toList();
        int fate = world.isPeace() ? -1 : random.nextInt(20);
        if (fate == 0) {
            toLeader(leader -> leader.closeSession(member));
        } else if (fate != 1) {
            long delayMs = random.nextInt(fate == 2 ? 2 * LeaderTerm.LOCK_MS : 30);
            world.cluster().time().after(delayMs, () -> toLeader(leader -> leader.acknowledge(member, verdicts)));
        }
    }

    private void lease(List<Acquired> acquired) {
        acquired.stream()
                .flatMapToLong(range -> LongStream.rangeClosed(range.first(), range.last()))
                .forEach(offset -> say(
                        new LeaseCall(LeaseCall.Kind.GRANT, offset, random.nextLong(1, Long.MAX_VALUE), LEASE_MS, ""),
                        0));
    }

    /** Repeats a call until it is answered, a few times at most. A worker that has its lease goes on, or dies. */
    private void say(LeaseCall call, int attempt) {
        toLeader(leader -> leader.lease(member, call, answer -> {
            if (answer.isEmpty() && attempt < 5) {
                world.cluster().time().after(50, () -> say(call, attempt + 1));
            } else if (answer.filter(one -> one.leftMs() > 0).isPresent()
                    && (world.isPeace() || random.nextInt(20) > 0)) {
                world.cluster().time().after(random.nextInt(world.isPeace() ? 30 : LEASE_MS), () -> goOn(call));
            }
        }));
    }

    private void goOn(LeaseCall held) {
        LeaseCall.Kind kind = LeaseCall.Kind.valueOf(verdict().name());
        LeaseCall next = new LeaseCall(
                kind, held.offset(), held.lease(), kind == LeaseCall.Kind.RENEW ? LEASE_MS : random.nextInt(100), "");
        if (kind != LeaseCall.Kind.RENEW) {
            world.promises.ending(next);
        }
        say(next, 0);
    }

    private AcknowledgementType verdict() {
        int dice = random.nextInt(world.isPeace() ? 100 : 15);
        return dice < VERDICTS.size() ? VERDICTS.get(dice) : AcknowledgementType.ACCEPT;
    }

    private void toLeader(Consumer<LeaderTerm> request) {
        world.send(
                world.cluster().outside(),
                QueueWorld.RECORDS,
                node -> world.leader(node).ifPresent(request));
    }
}
