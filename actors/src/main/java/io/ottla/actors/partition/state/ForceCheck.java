package io.ottla.actors.partition.state;

/**
 * Finds out when a replica that has become durable has forced its older records too. The node sends the same check until it has passed.
 * Only the replica's actor changes it.
 */
public final class ForceCheck {
    /** The log end at the first look. The replica forces each later record before it counts for it. */
    private long olderBelow = Long.MAX_VALUE;

    private volatile boolean passed;

    /** Takes the offsets of the log as it is now. */
    public void look(long endOffset, long flushedOffset) {
        olderBelow = Math.min(olderBelow, endOffset);
        passed = flushedOffset >= olderBelow;
    }

    /** Whether the disk has each record that the replica has counted for; from any thread. */
    public boolean hasPassed() {
        return passed;
    }
}
