package io.ottla.limits.fairness;

/** Holds callers to their byte quotas where no broker can: on shared readers, and on clients that end before their delay. Thread-safe. */
@FunctionalInterface
public interface ByteMeters {
    /** Of a node without quotas. */
    ByteMeters NONE = (direction, principal, clientId, bytes) -> 0;

    /** Which quota. */
    enum Direction {
        READ,
        WRITE
    }

    /** Charges these bytes to a principal such as {@code User:alice}. Returns how long it must wait now, in ms; 0 within its quota. */
    long charge(Direction direction, String principal, String clientId, long bytes);
}
