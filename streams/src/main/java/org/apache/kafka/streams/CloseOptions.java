package org.apache.kafka.streams;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** How long closing waits, and whether the instance leaves its group. */
public class CloseOptions {
    /** Remaining in the group keeps the tasks reserved until the session times out. */
    public enum GroupMembershipOperation {
        LEAVE_GROUP,
        REMAIN_IN_GROUP,

        /** Remains in a classic group, and leaves a streams group. */
        DEFAULT
    }

    protected GroupMembershipOperation operation = GroupMembershipOperation.DEFAULT;
    protected Optional<Duration> timeout = Optional.of(Duration.ofMillis(Long.MAX_VALUE));

    private CloseOptions() {}

    protected CloseOptions(CloseOptions other) {
        operation = other.operation;
        timeout = other.timeout;
    }

    public static CloseOptions timeout(Duration timeout) {
        return new CloseOptions().withTimeout(timeout);
    }

    public static CloseOptions groupMembershipOperation(GroupMembershipOperation operation) {
        return new CloseOptions().withGroupMembershipOperation(operation);
    }

    public CloseOptions withTimeout(Duration timeout) {
        this.timeout = Optional.ofNullable(timeout);
        return this;
    }

    public CloseOptions withGroupMembershipOperation(GroupMembershipOperation operation) {
        this.operation = Objects.requireNonNull(operation, "operation cannot be null");
        return this;
    }
}
