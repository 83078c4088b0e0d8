package io.ottla.coordinators.simulation.queues;

import io.ottla.coordinators.delivery.state.Acknowledgement;
import io.ottla.coordinators.delivery.state.AcknowledgementType;
import io.ottla.coordinators.delivery.state.Acquired;
import io.ottla.coordinators.delivery.state.Demand;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** A member that accepts, releases, rejects and renews, that is sometimes late, and that sometimes loses its records. */
final class QueueWorker {
    private static final List<AcknowledgementType> VERDICTS = List.of(
            AcknowledgementType.RELEASE,
            AcknowledgementType.RELEASE,
            AcknowledgementType.REJECT,
            AcknowledgementType.RENEW);

    private final QueueWorld world;
    private final String member;
    private final Random random;

    QueueWorker(QueueWorld world, String member) {
        this.world = world;
        this.member = member;
        this.random = world.cluster().random();
    }

    void fetch() {
        Demand demand = new Demand(member, 1 + random.nextInt(10), random.nextBoolean());
        toLeader(leader -> {
            List<Acquired> acquired = leader.fetch(demand);
            if (!acquired.isEmpty()) {
                world.cluster().send(leader.leadership.node(), world.cluster().outside(), () -> work(acquired));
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
