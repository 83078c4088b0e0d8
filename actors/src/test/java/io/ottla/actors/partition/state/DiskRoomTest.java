package io.ottla.actors.partition.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiskRoomTest {
    private static final long MIB = 1L << 20;
    private static final long LARGE = 1L << 40;

    private final DiskRoom room = new DiskRoom();

    @Test
    void aFullDiskNeedsAMargin() {
        assertThat(room.refused(0)).isTrue();
        assertThat(room.refused(0)).isFalse();

        assertThat(room.measured(255 * MIB, LARGE, 5_000)).isFalse();
        assertThat(room.measured(256 * MIB, LARGE, 5_000)).isTrue();
        assertThat(room.measured(256 * MIB, LARGE, 6_000)).isFalse();
    }

    @Test
    void aSmallDiskNeedsASmallerMargin() {
        room.refused(0);

        assertThat(room.measured(4 * MIB, 100 * MIB, 5_000)).isFalse();
        assertThat(room.measured(5 * MIB, 100 * MIB, 5_000)).isTrue();
    }

    @Test
    void aDiskThatRefusesWritesDespiteFreeSpaceIsTriedLessAndLessOften() {
        long nowMs = 0;
        for (long holdMs : new long[] {2_000, 4_000, 8_000, 16_000, 32_000, 60_000, 60_000}) {
            room.refused(nowMs);
            nowMs += holdMs;
            assertThat(room.measured(LARGE, LARGE, nowMs - 1)).isFalse();
            assertThat(room.measured(LARGE, LARGE, nowMs)).isTrue();
        }

        nowMs += 3_600_000;
        room.refused(nowMs);
        assertThat(room.measured(LARGE, LARGE, nowMs + 2_000)).isTrue();
    }
}
