package org.apache.kafka.streams.processor.assignment;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Identifies one instance of an application. */
public class ProcessId implements Comparable<ProcessId> {
    private final UUID id;

    /** Wraps the UUID of an instance. */
    public ProcessId(UUID id) {
        this.id = id;
    }

    /** An id that no instance has yet. */
    public static ProcessId randomProcessId() {
        return new ProcessId(UUID.randomUUID());
    }

    /** The instance's UUID. */
    public UUID id() {
        return id;
    }

    @Override
    public int compareTo(ProcessId other) {
        return id.compareTo(other.id);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ProcessId that && id.equals(that.id);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
