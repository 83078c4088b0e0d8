package io.ottla.mirror.link.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A group reads {@code in}, and writes one record to {@code out} for each. */
class HeldOffsetsTest {
    private static final TopicPartition IN = new TopicPartition("in", 0);
    private static final TopicPartition OUT = new TopicPartition("out", 0);

    private final HeldOffsets held = new HeldOffsets();

    @Test
    void offsetsWaitForTheRecordsThatTheSourceHadWhenTheyWereRead() {
        assertThat(round(1_000, 10, 10, 0)).isEqualTo(waiting(Map.of(), 1_000));
        assertThat(round(2_000, 20, 20, 9)).isEqualTo(waiting(Map.of(), 1_000));
        assertThat(round(3_000, 30, 30, 10)).isEqualTo(waiting(at(10), 3_000));
        assertThat(round(4_000, 30, 30, 30)).isEqualTo(new HeldOffsets.Release(at(30), Optional.empty()));
    }

    @Test
    void aPartitionsOwnLagHoldsNothingBack() {
        var reading = new HeldOffsets.Reading(0, at(10), Map.of(IN, 10L, OUT, 10L));
        assertThat(held.release(reading, Map.of(IN, 4L, OUT, 10L)).offsets()).isEqualTo(at(10));
    }

    @Test
    void recordsThatTheSourceHasLostAreNotWaitedFor() {
        round(1_000, 10, 100, 0);
        assertThat(round(2_000, 10, 50, 50).offsets()).isEqualTo(at(10));
    }

    @Test
    void anUnknownEndHoldsOffsetsBack() {
        assertThat(round(1_000, 10, -1, 10).offsets()).isEmpty();
        assertThat(round(2_000, 10, 20, 10).offsets()).isEmpty();
    }

    @Test
    void heldOffsetsDoNotFollowNewerOnesThatAPromoteHasCopied() {
        round(1_000, 10, 10, 0);
        held.committed(at(15));
        assertThat(round(2_000, 20, 20, 10).offsets()).isEmpty();
    }

    @Test
    void noReleasedOffsetIsAheadOfItsResultsAndAMirrorThatNeverCatchesUpStillReleasesSome() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            HeldOffsets rule = new HeldOffsets();
            List<Long> released = new ArrayList<>();
            long processed = 0;
            Map<TopicPartition, Long> copied = new HashMap<>(Map.of(IN, 0L, OUT, 0L));
            for (int round = 0; round < 100; round++) {
                processed += 1 + random.nextInt(50);
                for (TopicPartition partition : List.of(IN, OUT)) {
                    copied.put(partition, Math.min(processed - 1, copied.get(partition) + random.nextInt(60)));
                }
                var reading = new HeldOffsets.Reading(round, at(processed), Map.of(IN, processed, OUT, processed));
                rule.release(reading, copied).offsets().values().forEach(offsets -> {
                    released.add(offsets.get(IN).offset());
                    assertThat(offsets.get(IN).offset()).isLessThanOrEqualTo(copied.get(OUT));
                });
            }
            assertThat(released).as("seed %d", seed).isSorted().hasSizeGreaterThan(3);
        }
    }

    private HeldOffsets.Release round(long nowMs, long offset, long written, long copied) {
        return held.release(
                new HeldOffsets.Reading(nowMs, at(offset), Map.of(IN, offset, OUT, written)),
                Map.of(IN, offset, OUT, copied));
    }

    private static HeldOffsets.Release waiting(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> released, long sinceMs) {
        return new HeldOffsets.Release(released, Optional.of(new HeldOffsets.Wait(sinceMs, List.of(OUT))));
    }

    private static Map<String, Map<TopicPartition, OffsetAndMetadata>> at(long offset) {
        return Map.of("app", Map.of(IN, new OffsetAndMetadata(offset)));
    }
}
