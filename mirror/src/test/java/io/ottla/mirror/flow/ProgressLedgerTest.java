package io.ottla.mirror.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.flow.offsets.LostTail;
import io.ottla.mirror.flow.offsets.OffsetSync;
import io.ottla.mirror.flow.progress.CopyEnd;
import io.ottla.mirror.flow.progress.PartitionProgress;
import io.ottla.mirror.flow.progress.ProgressNote;
import io.ottla.mirror.flow.progress.TopicIds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ProgressLedgerTest {
    private final TopicRules rules = new TopicRules(MirrorFileTest.flow());

    /** After each transaction, the records and the note together give every partition's progress. */
    @Test
    void aSuccessorFindsTheProgressOfEveryTransaction() {
        Random random = new Random(1);
        var foreign = Map.of(42L, new ProgressNote.Step(1, 2));
        ProgressLedger ledger = new ProgressLedger(rules, true, foreign);
        Map<TopicPartition, PartitionProgress> truth = new HashMap<>();
        Map<TopicPartition, byte[]> stored = new HashMap<>();
        for (int transaction = 0; transaction < 300; transaction++) {
            Map<TopicPartition, PartitionProgress> reached = new HashMap<>();
            for (int i = 0; i < 30; i++) {
                TopicPartition partition = new TopicPartition("t", random.nextInt(300));
                PartitionProgress last =
                        truth.getOrDefault(partition, new PartitionProgress(0, 0, new TopicIds("a", "b"), "c"));
                long offset = last.offset() + (random.nextInt(50) == 0 ? -3 : 1 + (1L << random.nextInt(32)));
                int epoch = last.epoch() + (random.nextInt(50) == 0 ? 1 : 0);
                reached.put(
                        partition,
                        new PartitionProgress(
                                offset,
                                epoch,
                                last.ids(),
                                "c",
                                new CopyEnd(last.copyOffset() + random.nextInt(1 << 30), true),
                                false));
            }
            truth.putAll(reached);
            ProgressLedger.Entry entry = ledger.add(reached, false, transaction * 100L);
            entry.records().forEach((partition, progress) -> stored.put(partition, progress.value()));

            assertThat(entry.note().text().length()).isLessThanOrEqualTo(4096);
            var steps = ProgressNote.parse(entry.note().text()).steps();
            assertThat(steps).containsAllEntriesOf(foreign);
            Map<TopicPartition, PartitionProgress> found = new HashMap<>();
            stored.forEach((partition, value) -> found.put(
                    partition,
                    steps.getOrDefault(
                                    ProgressNote.id(rules.progressKey(partition), value), new ProgressNote.Step(0, 0))
                            .after(PartitionProgress.parse(value))));
            assertThat(found).isEqualTo(truth);
        }
        ledger.add(Map.of(), true, 0)
                .records()
                .forEach((partition, progress) -> stored.put(partition, progress.value()));
        truth.forEach((partition, progress) -> assertThat(stored.get(partition)).isEqualTo(progress.value()));
        assertThat(ledger.hasNoted()).isFalse();
    }

    @Test
    void theLargestNoteFitsTheBrokersDefault() {
        Map<Long, ProgressNote.Step> steps = new HashMap<>();
        for (long id = 0; id < ProgressNote.MAX_STEPS; id++) {
            steps.put(id, new ProgressNote.Step(Integer.MAX_VALUE, Integer.MAX_VALUE));
        }
        assertThat(new ProgressNote(steps).text().length()).isLessThanOrEqualTo(4096);
    }

    @Test
    void aLostTailIsCopiedAgainFromTheLastTransactionThatKeptItsMarker() {
        // Copy offsets 0-9, a marker, and one transaction with two runs: 11-15 and 16-20.
        var syncs = List.of(new OffsetSync(9, 9, 10), new OffsetSync(14, 15, 5), new OffsetSync(24, 20, 5));
        assertThat(new LostTail(20, 18).resume(syncs, true)).hasValue(10);
        assertThat(new LostTail(20, 18).resume(syncs, false)).hasValue(22);
        assertThat(new LostTail(20, 11).resume(syncs, true))
                .as("the last offset can be a later abort marker")
                .isEmpty();
        assertThat(new LostTail(20, 10).resume(syncs, true)).isEmpty();
    }
}
