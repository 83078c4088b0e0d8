package io.ottla.mirror.flow.offsets;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.mirror.Checkpoint;
import org.junit.jupiter.api.Test;

class OffsetHistoryTest {
    @Test
    void neverSkipsARecordAndIsExactWhileAllSyncsAreKept() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            OffsetHistory complete = new OffsetHistory(1000);
            OffsetHistory lossy = new OffsetHistory(8);
            TreeMap<Long, Long> copies = new TreeMap<>();
            long upstream = 0;
            long downstream = 0;
            for (int i = 0; i < 200; i++) {
                copies.put(upstream, downstream);
                complete.add(new OffsetSync(upstream, downstream, 1));
                if (random.nextInt(5) > 0) {
                    lossy.add(new OffsetSync(upstream, downstream, 1));
                }
                upstream += random.nextInt(6) == 0 ? 2 : 1;
                downstream += random.nextInt(6) == 0 ? 2 : 1;
            }
            TreeSet<Long> target = new TreeSet<>(copies.values());
            for (long offset = 0; offset <= copies.lastKey(); offset++) {
                long next = requireNonNull(copies.ceilingEntry(offset)).getValue();
                assertThat(target.ceiling(complete.translate(offset).orElseThrow()))
                        .as("seed %d", seed)
                        .isEqualTo(next);
                assertThat(lossy.translate(offset).orElse(0))
                        .as("seed %d", seed)
                        .isLessThanOrEqualTo(next);
            }
            assertThat(lossy.syncs()).hasSizeLessThanOrEqualTo(8);
        }
    }

    @Test
    void knowsWhereTheTargetHasLostRecords() {
        OffsetHistory history = history(new OffsetSync(99, 199, 100));
        assertThat(history.wasCutBelow(200)).isFalse();

        history.add(new OffsetSync(99, 169, 50));

        assertThat(history.wasCutBelow(120)).isFalse();
        assertThat(history.wasCutBelow(121)).isTrue();
    }

    @Test
    void aGroupAheadOfTheCopyStopsAtItsEnd() {
        assertThat(history(new OffsetSync(9, 19, 10)).translate(500)).hasValue(20);
    }

    @Test
    void aRecreatedSourceReplacesOlderSyncs() {
        assertThat(history(new OffsetSync(99, 99, 100), new OffsetSync(4, 105, 5))
                        .translate(2))
                .hasValue(103);
    }

    @Test
    void aCheckpointOutlivesCompactedSyncsUnlessTheGroupWentBack() {
        OffsetHistory history = history(new OffsetSync(99, 109, 10));
        assertThat(history.resume(60, checkpoint(50, 55), 3, 111)).isEqualTo(55);
        assertThat(history.resume(40, checkpoint(50, 55), 3, 111)).isEqualTo(3);
    }

    @Test
    void aRecreatedTargetVoidsSyncsAndCheckpoints() {
        OffsetHistory history = history(new OffsetSync(99, 99, 100), new OffsetSync(199, 99, 100));
        assertThat(history.resume(50, checkpoint(50, 50), 0, 101)).isZero();
    }

    private static Checkpoint checkpoint(long upstream, long downstream) {
        return new Checkpoint("g", new TopicPartition("a.t", 0), upstream, downstream, "");
    }

    private static OffsetHistory history(OffsetSync... syncs) {
        OffsetHistory history = new OffsetHistory(8);
        List.of(syncs).forEach(history::add);
        return history;
    }
}
