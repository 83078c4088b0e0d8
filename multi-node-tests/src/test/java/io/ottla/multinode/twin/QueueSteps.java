package io.ottla.multinode.twin;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.record.internal.CompressionType;

/** Draws the operations on a run's queue, with dice of their own. */
final class QueueSteps {
    private static final List<Integer> TYPES = List.of(1, 1, 1, 1, 2, 2, 3, 4, 0);

    private final Random random;

    QueueSteps(long seed) {
        this.random = new Random(~seed * 0x9E3779B97F4A7C15L);
    }

    List<Operation> first() {
        return List.of(new Operation.CreateTopic(Queues.TOPIC, 1, Map.of()), produce(), new Operation.VisitQueue(0));
    }

    Operation next() {
        int dice = random.nextInt(10);
        int member = random.nextInt(Queues.MEMBERS);
        if (dice < 2) {
            return produce();
        }
        if (dice < 5) {
            return new Operation.Take(member, random.nextInt(8));
        }
        List<Integer> types = random.ints(1 + random.nextInt(6), 0, TYPES.size())
                .mapToObj(TYPES::get)
                .toList();
        return new Operation.Settle(
                member, dice == 9 ? random.nextInt(Queues.MEMBERS) : member, Math.max(0, random.nextInt(-4, 5)), types);
    }

    private Operation produce() {
        Batch batch = new Batch(random.nextInt(), 1 + random.nextInt(12), 1_000, CompressionType.NONE, 5, 1);
        return new Operation.Produce(new Operation.Place(Queues.TOPIC, 0), Writer.PLAIN, batch, 1, 13, -1);
    }
}
