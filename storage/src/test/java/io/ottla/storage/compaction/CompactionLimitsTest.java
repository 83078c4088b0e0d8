package io.ottla.storage.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.config.LogConfig;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactionLimitsTest {
    private static final LogConfig CONFIG = LogConfig.builder()
            .segmentBytes(1_000)
            .segmentIndexBytes(100)
            .maxCompactionLagMs(1)
            .build();

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void segmentsAreJoinedUpToTheBytesIndexesAndOffsetsOfOne(int over) {
        List<Integer> groups = over > 0 ? List.of(1, 1) : List.of(2);
        SegmentFacts first = new SegmentFacts(0, 10, 400, 40, -1, -1);

        for (SegmentFacts second : List.of(
                new SegmentFacts(10, 20, 600 + over, 0, -1, -1),
                new SegmentFacts(10, 20, 1, 60 + over, -1, -1),
                new SegmentFacts(10, 1L + Integer.MAX_VALUE + over, 1, 0, -1, -1))) {
            assertThat(SegmentGroups.sizes(List.of(first, second), CONFIG))
                    .as("%s", second)
                    .isEqualTo(groups);
        }
    }

    @Test
    void anEmptySegmentIsNeverDue() {
        Cleanable cleanable = Cleanable.of(List.of(new SegmentFacts(0, 10, 0, 0, 0, 0)), 0, 10, CONFIG, 1_000);

        assertThat(cleanable.isDue(CONFIG)).isFalse();
        assertThat(cleanable.dirtyRatio()).isZero();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 1.01, Double.NaN})
    void refusesALoadFactorThatNoMapHas(double loadFactor) {
        assertThatThrownBy(() -> new CompactionOptions(1_000, loadFactor, 0)).hasMessageContaining("load factor");
    }

    @Test
    void aKeyMapNeedsRoomForOneKeyAndOneFreeSlot() {
        assertThat(OffsetMap.create(48, 1, 1, 100, new Random(0)).maxKeys()).isEqualTo(1);
        assertThatThrownBy(() -> OffsetMap.create(47, 1, 1, 100, new Random(0))).hasMessageContaining("holds no key");
    }
}
