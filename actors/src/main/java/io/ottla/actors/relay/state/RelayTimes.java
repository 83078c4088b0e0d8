package io.ottla.actors.relay.state;

/**
 * The times of replication through the store.
 *
 * @param intervalMs a node begins an object at most so often, unless the object is full
 * @param patienceMs a record that waits longer for the store begins a {@link Fallback}
 */
public record RelayTimes(long intervalMs, long patienceMs) {
    private static final long INTERVAL_MS = 250;
    private static final long PATIENCE_MS = 2_000;

    /** Those of a node with this {@code replica.lag.time.max.ms}. An upload and a load together wait half of it at most. */
    public static RelayTimes of(long maxLagMs) {
        long patienceMs = Math.clamp(maxLagMs / 4, 1, PATIENCE_MS);
        return new RelayTimes(Math.min(INTERVAL_MS, patienceMs / 4), patienceMs);
    }

    /** How often a leader looks at its trails. */
    public long tickMs() {
        return Math.max(1, intervalMs / 10);
    }

    /** A request that takes longer is slow. A probe's write and read must take less together. */
    public long slowMs() {
        return 3 * patienceMs / 8;
    }

    /** For how long followers get pointers into an object. */
    public long usefulMs() {
        return 3 * patienceMs;
    }

    /** After how long an object is deleted. Each load has ended by then. */
    public long keptMs() {
        return usefulMs() + 2 * patienceMs;
    }

    /** The time between two listings. An object that both show is garbage. */
    public long sweepMs() {
        return 3 * keptMs();
    }
}
