package io.ottla.tier.state;

import static io.ottla.tier.state.Replicas.keeping;
import static io.ottla.tier.state.Replicas.log;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DiskReliefTest {
    private static Map<String, DiskRelief.Order> orders(long usedBytes, long endOfA, long endOfB) {
        Map<String, LocalLog> replicas =
                new TreeMap<>(Map.of("a", log(keeping(-1, -1), endOfA), "b", log(keeping(-1, -1), endOfB)));
        return DiskRelief.orders(replicas, new DiskRelief.Disk(usedBytes, 2_000), 75);
    }

    @Test
    void aDiskWithinItsLimitKeepsEverything() {
        assertThat(orders(1_500, 40, 40)).isEmpty();
    }

    @Test
    void theOldestSegmentsOfAllReplicasGoFirst() {
        assertThat(orders(1_750, 40, 40))
                .containsOnly(
                        entry("a", new DiskRelief.Order(20, LocalLog.NO_ROLL)),
                        entry("b", new DiskRelief.Order(10, LocalLog.NO_ROLL)));
    }

    @Test
    void nothingGoesThatTheStoreLacks() {
        assertThat(orders(1_750, 0, 10)).containsOnly(entry("b", new DiskRelief.Order(10, LocalLog.NO_ROLL)));
    }

    @Test
    void theStoreIsBlamedOnlyIfCopyingWouldBringTheDiskWithinItsLimit() {
        DiskRelief.Disk disk = new DiskRelief.Disk(1_750, 2_000);

        assertThat(DiskRelief.awaitsStore(List.of(log(keeping(-1, -1), 10)), disk, 75))
                .isTrue();
        assertThat(DiskRelief.awaitsStore(List.of(log(keeping(-1, -1), 40)), disk, 75))
                .isFalse();
        assertThat(DiskRelief.awaitsStore(List.of(log(keeping(-1, -1), 10)), disk, 50))
                .isFalse();
    }

    @Test
    void anActiveSegmentIsRolledWhenNothingElseHelps() {
        LocalLog onlyActive = new LocalLog(Replicas.segments(1), keeping(-1, -1), 0, 10);

        assertThat(DiskRelief.orders(Map.of("a", onlyActive), new DiskRelief.Disk(800, 1_000), 75))
                .containsOnly(entry("a", new DiskRelief.Order(0, 0)));
    }

    @Test
    void manySmallActiveSegmentsAreRolledBeforeTheyTakeTheRoomThatIsLeft() {
        Map<Integer, LocalLog> replicas = new TreeMap<>();
        for (int number = 0; number < 320; number++) {
            replicas.put(number, new LocalLog(Replicas.segments(1), keeping(-1, -1), 0, 10));
        }

        assertThat(DiskRelief.orders(replicas, new DiskRelief.Disk(32_000, 100_000), 75))
                .hasSize(133);
    }

    @Test
    void activeSegmentsAreRolledLongBeforeTheyFillTheDisk() {
        Map<String, LocalLog> onlyActive = Map.of("a", new LocalLog(Replicas.segments(1), keeping(-1, -1), 0, 10));

        assertThat(DiskRelief.orders(onlyActive, new DiskRelief.Disk(100, 600), 75))
                .isEmpty();
        assertThat(DiskRelief.orders(onlyActive, new DiskRelief.Disk(100, 500), 75))
                .containsOnly(entry("a", new DiskRelief.Order(0, 0)));
    }
}
