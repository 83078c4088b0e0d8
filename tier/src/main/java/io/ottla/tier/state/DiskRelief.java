package io.ottla.tier.state;

import io.ottla.storage.LocalSegment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decides what the tiered replicas of a disk do to keep it below {@code ottla.tier.disk.percent}. */
public final class DiskRelief {
    private static final long MAX_LEAST_ROLL_BYTES = 64 << 20;
    private static final int LEAST_ROLLS_IN_DISK = 256;

    /** Active segments may take this part of the limit, so that the store has most records before the limit is reached. */
    private static final int ACTIVE_PART = 4;

    private DiskRelief() {}

    /** How full a disk is. */
    public record Disk(long usedBytes, long totalBytes) {
        /** The bytes above the limit; 0 or less if it is kept. */
        public long surplus(int percent) {
            return usedBytes - totalBytes / 100 * percent;
        }

        /** The bytes by which active segments of this total size exceed their part. */
        public long activeSurplus(long activeBytes, int percent) {
            return activeBytes - totalBytes / 100 * percent / ACTIVE_PART;
        }
    }

    /** What one replica is to do, as in {@code Partition.Trim}. */
    public record Order(long trimBelow, long rollAt) {}

    private record Candidate<K>(K replica, LocalSegment segment, long writtenMs) {}

    /** Trims the oldest segments first. The largest active ones are rolled if they exceed their part, or if the sealed ones do not suffice. */
    public static <K> Map<K, Order> orders(Map<K, LocalLog> replicas, Disk disk, int percent) {
        Map<K, Order> orders = new LinkedHashMap<>();
        long surplus = disk.surplus(percent);
        for (Candidate<K> oldest : oldestFirst(replicas)) {
            if (surplus <= 0) {
                break;
            }
            surplus -= oldest.segment().bytes();
            orders.put(oldest.replica(), new Order(oldest.segment().nextOffset(), LocalLog.NO_ROLL));
        }
        List<Map.Entry<K, LocalLog>> largestFirst = replicas.entrySet().stream()
                .filter(one -> one.getValue().config().copies())
                .sorted(Comparator.comparingLong(one -> -one.getValue().active().bytes()))
                .toList();
        long leastBytes = leastRollBytes(disk, largestFirst.size());
        for (Map.Entry<K, LocalLog> one : largestFirst) {
            LocalLog log = one.getValue();
            surplus -= log.sealed().stream()
                    .skip(log.trimmable().size())
                    .mapToLong(LocalSegment::bytes)
                    .sum();
        }
        long activeBytes = largestFirst.stream()
                .mapToLong(one -> one.getValue().active().bytes())
                .sum();
        surplus = Math.max(surplus, disk.activeSurplus(activeBytes, percent));
        for (Map.Entry<K, LocalLog> one : largestFirst) {
            LocalSegment active = one.getValue().active();
            if (surplus <= 0 || active.bytes() < leastBytes) {
                break;
            }
            surplus -= active.bytes();
            Order trim = orders.get(one.getKey());
            orders.put(one.getKey(), new Order(trim == null ? 0 : trim.trimBelow(), active.baseOffset()));
        }
        return orders;
    }

    /** Whether the disk stays above its limit only because the store lacks sealed segments. */
    public static boolean awaitsStore(Collection<LocalLog> replicas, Disk disk, int percent) {
        long surplus = disk.surplus(percent);
        long lacking = 0;
        for (LocalLog log : replicas) {
            long stored =
                    log.trimmable().stream().mapToLong(LocalSegment::bytes).sum();
            surplus -= stored;
            lacking += log.config().copies()
                    ? log.sealed().stream().mapToLong(LocalSegment::bytes).sum() - stored
                    : 0;
        }
        return surplus > 0 && lacking >= surplus;
    }

    /** Small segments make many small objects, but together they must never take the room that is left. */
    private static long leastRollBytes(Disk disk, int replicas) {
        long ofFreeSpace = (disk.totalBytes() - disk.usedBytes()) / ACTIVE_PART / Math.max(1, replicas);
        return Math.max(
                1, Math.min(Math.min(MAX_LEAST_ROLL_BYTES, disk.totalBytes() / LEAST_ROLLS_IN_DISK), ofFreeSpace));
    }

    /** The segments of one replica stay in their order, whatever their times are. */
    private static <K> List<Candidate<K>> oldestFirst(Map<K, LocalLog> replicas) {
        List<Candidate<K>> candidates = new ArrayList<>();
        replicas.forEach((replica, log) -> {
            long writtenMs = Long.MIN_VALUE;
            for (LocalSegment segment : log.trimmable()) {
                writtenMs = Math.max(writtenMs, segment.writtenMs());
                candidates.add(new Candidate<>(replica, segment, writtenMs));
            }
        });
        candidates.sort(Comparator.comparingLong(Candidate::writtenMs));
        return candidates;
    }
}
