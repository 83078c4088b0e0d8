package io.ottla.records.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded topics with gaps, large records and steps that run out of time. Every step is a new search, as in the console. */
class TopicSearchTest {
    private static final byte[] SMALL = new byte[10];
    private static final byte[] LARGE = new byte[3 << 20];

    private final Map<TopicPartition, NavigableMap<Long, ConsumerRecord<byte[], byte[]>>> logs = new HashMap<>();
    private Map<TopicPartition, Range> ranges = new HashMap<>();
    private long read;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void findsEachMatchOnceInOrderOfTime(boolean backwards) {
        for (int seed = 0; seed < 150; seed++) {
            Random random = new Random(seed);
            List<ConsumerRecord<byte[], byte[]>> all =
                    fill(random, 1 + random.nextInt(seed % 10 == 0 ? 60 : 6), random.nextInt(1_500), false);
            int rarity = List.of(1, 3, 200).get(seed % 3);
            Predicate<ConsumerRecord<byte[], byte[]>> filter = record -> record.timestamp() % rarity == 0;

            List<ConsumerRecord<byte[], byte[]>> found = searchInSteps(random, backwards, filter);

            assertThat(found)
                    .as("seed %d", seed)
                    .isEqualTo(all.stream().filter(filter).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void losesNothingWhereTimestampsAreInNoOrder(boolean backwards) {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            fill(random, 4, 500, true);

            List<ConsumerRecord<byte[], byte[]>> found = searchInSteps(random, backwards, record -> true);

            logs.forEach((partition, log) -> assertThat(found.stream()
                            .filter(one -> one.partition() == partition.partition())
                            .toList())
                    .isEqualTo(List.copyOf(log.values())));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPageReadsLittleOfALargeTopic(boolean backwards) {
        fill(new Random(1), 6, 60_000, false);

        assertThat(new TopicSearch(this::read, ranges, backwards, record -> record.value() == SMALL)
                        .next(50, () -> false))
                .hasSize(50);
        assertThat(read).isLessThan(1_000);
    }

    @Test
    void oneLateRecordDoesNotHideItsPartition() {
        fill(new Random(1), 3, 3_000, false);
        TopicPartition first = new TopicPartition("t", 0);
        long end = ranges.get(first).until();
        logs.get(first)
                .put(
                        end,
                        new ConsumerRecord<>(
                                "t",
                                0,
                                end,
                                0,
                                TimestampType.CREATE_TIME,
                                -1,
                                -1,
                                null,
                                SMALL,
                                new RecordHeaders(),
                                Optional.empty()));
        ranges.put(first, new Range(0, end + 1));

        assertThat(new TopicSearch(this::read, ranges, true, record -> true).next(50, () -> false))
                .filteredOn(record -> record.timestamp() > 2_950)
                .hasSize(49);
    }

    private List<ConsumerRecord<byte[], byte[]>> searchInSteps(
            Random random, boolean backwards, Predicate<ConsumerRecord<byte[], byte[]>> filter) {
        List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
        for (long remaining = 1; remaining > 0; ) {
            TopicSearch search = new TopicSearch(this::read, ranges, backwards, filter);
            long before = search.remaining();
            int limit = 1 + random.nextInt(80);
            long deadline = read + random.nextInt(400);
            List<ConsumerRecord<byte[], byte[]>> step =
                    search.next(limit, () -> read > deadline && search.remaining() < before);
            assertThat(step).hasSizeLessThanOrEqualTo(limit);
            assertThat(step.stream().filter(record -> record.value() == LARGE)).hasSizeLessThanOrEqualTo(3);
            found.addAll(step);
            ranges = search.rest();
            remaining = search.remaining();
            assertThat(remaining).isLessThan(Math.max(1, before));
        }
        if (backwards) {
            Collections.reverse(found);
        }
        return found;
    }

    private List<ConsumerRecord<byte[], byte[]>> fill(Random random, int partitions, int count, boolean shuffled) {
        logs.clear();
        ranges = new HashMap<>();
        List<ConsumerRecord<byte[], byte[]>> all = new ArrayList<>();
        int largeOneIn = random.nextBoolean() ? 3 : 500;
        for (int number = 0; number < count; number++) {
            // Low partitions get more records than high ones.
            TopicPartition partition = new TopicPartition("t", random.nextInt(1 + random.nextInt(partitions)));
            long offset = ranges.getOrDefault(partition, new Range(0, 0)).until()
                    + (random.nextInt(100) == 0 ? random.nextInt(300) : 0);
            ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                    "t",
                    partition.partition(),
                    offset,
                    shuffled ? random.nextInt(1_000) : number,
                    TimestampType.CREATE_TIME,
                    -1,
                    -1,
                    null,
                    count < 2_000 && random.nextInt(largeOneIn) == 0 ? LARGE : SMALL,
                    new RecordHeaders(),
                    Optional.empty());
            logs.computeIfAbsent(partition, unused -> new TreeMap<>()).put(offset, record);
            ranges.put(partition, new Range(0, offset + 1 + random.nextInt(2)));
            all.add(record);
        }
        return all;
    }

    private Map<TopicPartition, Long> read(
            Map<TopicPartition, Range> windows,
            Predicate<ConsumerRecord<byte[], byte[]>> visitor,
            BooleanSupplier timeIsOver) {
        Map<TopicPartition, Long> reached = new HashMap<>();
        windows.forEach((partition, range) -> {
            reached.put(partition, range.until());
            for (ConsumerRecord<byte[], byte[]> record :
                    logs.get(partition).subMap(range.from(), range.until()).values()) {
                read++;
                if ((read % 20 == 0 && timeIsOver.getAsBoolean()) || !visitor.test(record)) {
                    reached.put(partition, record.offset());
                    break;
                }
            }
        });
        return reached;
    }
}
