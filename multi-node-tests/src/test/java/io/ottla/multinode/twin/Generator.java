package io.ottla.multinode.twin;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * Draws the operations of a seed. Each seed has its own sizes and leaves out some subjects, so that the others reach deep states.
 * It has one {@code kill -9} and one clean restart; an even seed has the kill first.
 */
final class Generator {
    private static final int STEPS_BETWEEN_RESTARTS = 40;

    /** Settings and the values that they are given, wrong ones among them. Limits of time lie half an hour from any timestamp. */
    private static final List<List<String>> SETTINGS = List.of(
            List.of("cleanup.policy", "delete", "compact", "compact,delete", "shred"),
            List.of("compression.type", "producer", "uncompressed", "gzip", "snappy", "lz4", "zstd", "rar"),
            List.of("message.timestamp.type", "CreateTime", "LogAppendTime"),
            List.of("message.timestamp.before.max.ms", "289800000"),
            List.of("max.message.bytes", "1000", "20000", "300000", "2000000", "-1"),
            List.of("segment.ms", "73800000", "0"),
            List.of("index.interval.bytes", "0", "100", "100000", "many"),
            List.of("delete.retention.ms", "0", "86400000"),
            List.of("no.such.setting", "1"));

    private final Random random;
    private final Scale scale;
    private final boolean killFirst;

    /** Before which part of the sequence the first topic is tiered; 3 is before the last comparison. */
    private final int tieredFrom;

    private final QueueSteps queue;
    private final List<Writer> writers = new ArrayList<>(List.of(Writer.PLAIN, Writer.IDEMPOTENT));
    private final List<Supplier<List<Operation>>> choices = new ArrayList<>();

    private Generator(long seed) {
        // Neighbouring seeds of Random start with similar numbers.
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.scale = Scale.values()[Math.floorMod(seed, Scale.values().length)];
        this.killFirst = seed % 2 == 0;
        this.tieredFrom = 1 + Math.floorMod(seed / 2 + seed / 6, 3);
        this.queue = new QueueSteps(seed);
    }

    /** The same operations for the same seed. */
    static List<Operation> operations(long seed) {
        return new Generator(seed).operations();
    }

    private List<Operation> operations() {
        offerRecords();
        List<Runnable> subjects = List.of(
                this::offerTransactions,
                this::offerDeletion,
                this::offerCompaction,
                this::offerTopics,
                this::offerGroups);
        for (Runnable subject : subjects) {
            if (random.nextInt(3) > 0) {
                subject.run();
            }
        }
        List<Operation> all = new ArrayList<>(List.of(create(0), create(1)));
        if (scale == Scale.SMALL) {
            // Each of these batches takes a segment.
            all.set(
                    0,
                    new Operation.CreateTopic(
                            0, 1, Map.of(scale.segmentSetting(), String.valueOf(scale.leastSegmentBytes()))));
            Batch half = new Batch(0, 1, scale.leastSegmentBytes() / 2, CompressionType.NONE, 150, 99);
            all.add(new Operation.Produce(new Operation.Place(0, 0), Writer.IDEMPOTENT, half, 220, 13, -1));
        }
        all.addAll(queue.first());
        for (int part = 0; part < 3; part++) {
            if (part > 0) {
                all.add(new Operation.Restart(killFirst == (part == 1)));
                all.add(new Operation.ReadBack());
            }
            if (part == tieredFrom) {
                all.add(new Operation.Tier(0));
            }
            for (int step = 0; step < STEPS_BETWEEN_RESTARTS; step++) {
                all.addAll(pick(choices).get());
                all.add(queue.next());
            }
        }
        all.add(new Operation.Tier(0));
        all.add(new Operation.ReadBack());
        return List.copyOf(all);
    }

    private void offerRecords() {
        offer(
                30,
                () -> new Operation.Produce(
                        place(),
                        pick(writers),
                        scale.batch(random),
                        scale.times(random),
                        version(3, 13),
                        pick(List.of(1, -1))));
        offer(2, () -> new Operation.ProduceAtLimit(place(), random.nextInt(-1, 2)));
        offer(
                5,
                () -> new Operation.ProduceWrongly(
                        place(), withId(), pick(List.of(Operation.Mistake.values())), random.nextInt(5)));
        offer(1, () -> new Operation.RestartProducer(withId()));
        offer(
                14,
                () -> new Operation.Fetch(
                        topic(),
                        position(),
                        scale.bytes(random),
                        scale.bytes(random),
                        isolation(),
                        belief(),
                        version(4, 18)));
        offer(5, () -> new Operation.FindOffset(place(), random.nextLong(-7, 0), isolation(), version(1, 11)));
        offer(8, () -> new Operation.FindTime(place(), position(), shiftMs(), isolation(), version(1, 11)));
    }

    private void offerTransactions() {
        writers.addAll(List.of(Writer.TRANSACTIONAL, Writer.OLD_TRANSACTIONAL));
        offer(8, () -> new Operation.EndTransaction(transactional(), random.nextBoolean()));
        offer(2, () -> new Operation.CommitInTransaction(group(), place(), random.nextLong(1L << 40), transactional()));
    }

    private void offerDeletion() {
        offer(3, () -> new Operation.DeleteRecords(place(), position()));
        offer(1, () -> new Operation.ExpireByTime(topic(), random.nextInt(4) == 0 ? 0 : random.nextInt(100)));
        offer(1, () -> new Operation.ExpireBySize(topic(), scale.bytes(random)));
    }

    private void offerCompaction() {
        offerSeveral(3, () -> List.of(new Operation.Compact(topic()), new Operation.ReadBack()));
    }

    private void offerTopics() {
        offer(5, this::changeSetting);
        offer(1, () -> new Operation.AddPartitions(topic(), random.nextInt(3)));
        offer(1, () -> create(topic()));
        offerSeveral(1, () -> {
            int topic = topic();
            List<Operation> anew = new ArrayList<>(List.of(new Operation.DeleteTopic(topic, random.nextBoolean())));
            anew.addAll(pick(choices).get());
            anew.add(create(topic));
            return anew;
        });
    }

    private void offerGroups() {
        List<Integer> metadataChars = List.of(-1, 0, 0, 10, 4_096, 4_097);
        offer(
                6,
                () -> new Operation.CommitOffset(
                        group(),
                        place(),
                        random.nextLong(1L << 40),
                        pick(metadataChars),
                        random.nextInt(3) == 0,
                        version(2, 10)));
        offer(2, () -> new Operation.FetchOffset(group(), place(), random.nextBoolean(), version(1, 10)));
        offer(2, () -> new Operation.DeleteOffset(group(), place()));
        offer(3, () -> new Operation.Join(group(), topic(), random.nextBoolean()));
        offer(3, () -> new Operation.Leave(group()));
        offer(1, () -> new Operation.DeleteGroup(group()));
    }

    private void offer(int weight, Supplier<Operation> operation) {
        offerSeveral(weight, () -> List.of(operation.get()));
    }

    private void offerSeveral(int weight, Supplier<List<Operation>> operations) {
        choices.addAll(Collections.nCopies(weight, operations));
    }

    private Operation create(int topic) {
        Map<String, String> settings = new TreeMap<>();
        settings.put(scale.segmentSetting(), String.valueOf(scale.segmentBytes(random)));
        settings.put("delete.retention.ms", pick(List.of("0", "0", "86400000")));
        if (random.nextInt(3) == 0) {
            List<String> setting = pick(SETTINGS.subList(0, 3));
            settings.put(setting.get(0), setting.get(random.nextInt(1, Math.max(3, setting.size() - 1))));
        }
        return new Operation.CreateTopic(topic, random.nextInt(1, 3), settings);
    }

    private Operation changeSetting() {
        if (random.nextInt(8) == 0) {
            return new Operation.ChangeSetting(
                    topic(), OpType.SET, scale.segmentSetting(), String.valueOf(scale.segmentBytes(random)));
        }
        List<String> setting = pick(SETTINGS);
        OpType how = random.nextInt(3) == 0 ? pick(List.of(OpType.values())) : OpType.SET;
        return new Operation.ChangeSetting(topic(), how, setting.get(0), pick(setting.subList(1, setting.size())));
    }

    /** Most operations go to the first topic. */
    private int topic() {
        return random.nextInt(4) == 0 ? 1 : 0;
    }

    private Operation.Place place() {
        return new Operation.Place(topic(), random.nextInt(40) == 0 ? -1 : Math.max(0, random.nextInt(-3, 4)));
    }

    private Operation.Position position() {
        return random.nextInt(4) == 0
                ? new Operation.Position(1000 * random.nextInt(2), random.nextInt(-1, 2))
                : new Operation.Position(random.nextInt(1000), 0);
    }

    private long shiftMs() {
        return pick(
                List.of(0L, 0L, 1L, -1L, Batch.HOUR_MS, -10 * Batch.HOUR_MS, 1000 * Batch.HOUR_MS, Long.MIN_VALUE / 2));
    }

    private Operation.Belief belief() {
        return random.nextInt(4) == 0 ? pick(List.of(Operation.Belief.values())) : Operation.Belief.PRESENT;
    }

    private Writer withId() {
        return pick(writers.subList(1, writers.size()));
    }

    private Writer transactional() {
        return pick(writers.subList(2, writers.size()));
    }

    private int group() {
        return random.nextInt(Groups.COUNT);
    }

    private IsolationLevel isolation() {
        return pick(List.of(IsolationLevel.values()));
    }

    private int version(int oldest, int newest) {
        return random.nextBoolean() ? newest : random.nextInt(oldest, newest + 1);
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
