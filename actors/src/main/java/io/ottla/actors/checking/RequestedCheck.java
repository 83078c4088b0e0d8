package io.ottla.actors.checking;

import io.ottla.storage.repair.IndexFault;
import io.ottla.storage.segment.Hole;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** One node's share of an operator's check, with its progress. Thread-safe. */
public final class RequestedCheck {
    /** More findings than this are only counted. */
    static final int MAX_FINDINGS = 1_000;

    private final String id;
    private final Predicate<TopicPartition> covers;
    private final long bytesPerSecond;
    private final List<Finding> findings = new ArrayList<>();
    private int faults;
    private int replicas;
    private long totalBytes;
    private long checkedBytes;
    private boolean finished;
    private @Nullable String failure;

    /** A hole or a wrong index in a replica, or why the replica could not be checked. The offsets of a hole are {@code [from, to)}. */
    public record Finding(
            String topic,
            int partition,
            @Nullable Long from,
            @Nullable Long to,
            String reason) {}

    /**
     * How far a check has come.
     *
     * @param faults how many findings there are; {@code findings} has the first ones
     * @param failure why it has ended early; null if it has not
     */
    public record Progress(
            int replicas,
            long totalBytes,
            long checkedBytes,
            int faults,
            List<Finding> findings,
            boolean finished,
            @Nullable String failure) {}

    /** A check of the replicas of these partitions, which reads at most so fast. */
    public RequestedCheck(String id, Predicate<TopicPartition> covers, long bytesPerSecond) {
        this.id = id;
        this.covers = covers;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** What its caller names it by. */
    public String id() {
        return id;
    }

    public synchronized Progress progress() {
        return new Progress(replicas, totalBytes, checkedBytes, faults, List.copyOf(findings), finished, failure);
    }

    boolean covers(TopicPartition partition) {
        return covers.test(partition);
    }

    long bytesPerSecond() {
        return bytesPerSecond;
    }

    synchronized boolean isFinished() {
        return finished;
    }

    synchronized void began(int replicaCount, long bytes) {
        replicas = replicaCount;
        totalBytes = bytes;
    }

    /** The logs may grow meanwhile. */
    synchronized void read(long bytes) {
        checkedBytes += bytes;
        totalBytes = Math.max(totalBytes, checkedBytes);
    }

    void found(TopicPartition partition, Hole hole) {
        add(new Finding(partition.topic(), partition.partition(), hole.from(), hole.to(), hole.describe()));
    }

    void found(TopicPartition partition, IndexFault fault) {
        add(new Finding(partition.topic(), partition.partition(), null, null, fault.reason()));
    }

    void skipped(TopicPartition partition, String why) {
        add(new Finding(partition.topic(), partition.partition(), null, null, "not checked: " + why));
    }

    private synchronized void add(Finding finding) {
        if (++faults <= MAX_FINDINGS) {
            findings.add(finding);
        }
    }

    synchronized void finish() {
        finished = true;
    }

    synchronized void fail(String why) {
        failure = finished ? failure : why;
        finished = true;
    }
}
