package io.ottla.actors.controller;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/**
 * What a broker's log directories hold. Reports are not journaled. Segments that the store has count as free space, and not as bytes of their
 * replica: they are trimmed when the disk needs room, and a new replica does not copy them.
 *
 * @param sequenceNr the metadata that the broker had applied when it measured
 * @param directories in the order that {@link ReplicaLoad#directory} refers to
 * @param topics a topic may appear more than once
 */
public record LoadReport(
        int brokerId, UUID incarnation, long sequenceNr, List<DirectoryLoad> directories, List<TopicLoad> topics) {
    /** The directory of a replica that does not move within its broker. */
    public static final int NO_DIRECTORY = -1;

    /** With about 15 bytes for a replica and 40 for its topic, a piece delays no heartbeat. */
    private static final int REPLICAS_PER_PIECE = 500;

    /**
     * A log directory, with the size and free space of its volume.
     *
     * @param cordonedAtStart whether the node's own file cordons it; the dynamic setting is in the metadata
     * @param holdsJournal whether it is also the node's data folder, with its part of the metadata journal
     */
    public record DirectoryLoad(
            String path,
            long totalBytes,
            long usableBytes,
            boolean failed,
            boolean cordonedAtStart,
            boolean holdsJournal) {
        /** The bytes of the volume that cannot be written. */
        public long usedBytes() {
            return totalBytes - usableBytes;
        }

        /** Whether more than this share of the volume is in use. */
        public boolean isAbove(int percent) {
            return usedBytes() > totalBytes / 100.0 * percent;
        }
    }

    /** Some replicas of one topic. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public record TopicLoad(Uuid topicId, List<ReplicaLoad> replicas) {}

    /**
     * One replica.
     *
     * @param movingTo the directory that it is being copied to, or {@link #NO_DIRECTORY}
     * @param movedByBalancer whether the balancer began that copy
     * @param bytesPerSecond how fast its log has grown since the previous report
     * @param offline whether its log has failed, so that it cannot be copied
     */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public record ReplicaLoad(
            int partition,
            int directory,
            int movingTo,
            boolean movedByBalancer,
            long bytes,
            long bytesPerSecond,
            boolean offline) {}

    /** The report in pieces that each fit a small message; at least one. */
    public List<LoadReport> pieces() {
        List<LoadReport> pieces = new ArrayList<>();
        List<TopicLoad> piece = new ArrayList<>();
        int room = REPLICAS_PER_PIECE;
        for (TopicLoad topic : topics) {
            List<ReplicaLoad> left = topic.replicas();
            while (!left.isEmpty()) {
                if (room == 0) {
                    pieces.add(with(piece));
                    piece.clear();
                    room = REPLICAS_PER_PIECE;
                }
                int taken = Math.min(room, left.size());
                piece.add(new TopicLoad(topic.topicId(), List.copyOf(left.subList(0, taken))));
                left = left.subList(taken, left.size());
                room -= taken;
            }
        }
        pieces.add(with(piece));
        return pieces;
    }

    /** The report that was cut into these pieces. */
    public static LoadReport joined(List<LoadReport> pieces) {
        return pieces.get(0)
                .with(pieces.stream().flatMap(piece -> piece.topics().stream()).toList());
    }

    private LoadReport with(List<TopicLoad> others) {
        return new LoadReport(brokerId, incarnation, sequenceNr, directories, List.copyOf(others));
    }
}
