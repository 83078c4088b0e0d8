package io.ottla.mirror.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class BatchSplittingTest {
    private final TopicPartition partition = new TopicPartition("t", 0);
    private final List<ConsumerRecord<byte[], byte[]>> records = IntStream.range(0, 10)
            .mapToObj(offset -> new ConsumerRecord<byte[], byte[]>("t", 0, offset, new byte[0], new byte[0]))
            .toList();

    @Test
    void aRefusedRecordIsRetriedAloneAfterItsPredecessors() {
        TransactionCutter cutter = new TransactionCutter(Map.of(partition, records), any -> Long.MAX_VALUE);
        assertThat(cutter.next(1 << 20)).isEqualTo(Map.of(partition, records));
        cutter.suspect(partition, 4);
        assertThat(sizes(cutter, 1 << 20)).containsExactly(4, 1, 2, 3);
    }

    @Test
    void aRecordAboveTheLimitSharesNoTransaction() {
        var large = new ConsumerRecord<>("t", 1, 0, new byte[0], new byte[2000]);
        var small = new ConsumerRecord<>("t", 1, 1, new byte[0], new byte[5]);
        var batch = Map.of(partition, records, new TopicPartition("t", 1), List.of(large, small));
        assertThat(sizes(new TransactionCutter(batch, any -> 1000), 1 << 20)).containsExactly(10, 1, 1);
    }

    @Test
    void transactionsKeepToTheBudget() {
        assertThat(sizes(new TransactionCutter(Map.of(partition, records), any -> 1000), 400))
                .containsExactly(4, 4, 2);
    }

    @Test
    void theBudgetFollowsTheTargetsRate() {
        TransactionBudget budget = new TransactionBudget(60_000);
        for (int i = 0; i < 10; i++) {
            long before = budget.bytes();
            budget.took(before, 1);
            assertThat(budget.bytes()).isLessThanOrEqualTo(2 * before);
        }
        budget.took(100, 50);
        assertThat(budget.bytes()).isGreaterThan(16 << 20);
        budget.took(2_000_000, 10_000);
        assertThat(budget.bytes()).isEqualTo(800_000);
    }

    private static List<Integer> sizes(TransactionCutter cutter, long budget) {
        List<Integer> sizes = new ArrayList<>();
        while (!cutter.isDone()) {
            var transaction = cutter.next(budget);
            sizes.add(transaction.values().stream().mapToInt(List::size).sum());
            cutter.written(transaction);
        }
        return sizes;
    }

    @Test
    void aPollIsSplitForTheThrottle() {
        assertThat(SourceReader.chunks(partition, records, 400).stream()
                        .map(chunk -> chunk.records().size())
                        .toList())
                .containsExactly(4, 4, 2);
    }
}
