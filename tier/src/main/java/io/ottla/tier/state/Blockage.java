package io.ottla.tier.state;

import java.util.Locale;

/**
 * Why a partition does not copy to the store.
 *
 * @param sinceMs the uptime at which that began
 */
public record Blockage(Blockage.Reason reason, String text, long sinceMs) {
    /** The reasons, with how long each must last before it is a warning. The names are labels of metrics. */
    public enum Reason {
        STORE(10_000),
        /** The default of {@code transaction.max.timeout.ms}: until then a coordinator will end the transaction. */
        OPEN_TRANSACTION(15 * 60_000),
        CONTROLLER(30_000),
        /** The store does not fit the journal (safety rule T13). */
        AHEAD(0),
        /** A local segment or an object in the store is damaged. */
        DAMAGED(0),
        /** The brokers' settings for the backup differ. A change of them takes effect within ten minutes. */
        SETTINGS(15 * 60_000);

        private final long patienceMs;

        Reason(long patienceMs) {
            this.patienceMs = patienceMs;
        }

        /** The name in metrics and in the status. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether it has lasted long enough to be a warning. */
    public boolean isWorrying(long nowMs) {
        return nowMs - sinceMs >= reason.patienceMs;
    }
}
