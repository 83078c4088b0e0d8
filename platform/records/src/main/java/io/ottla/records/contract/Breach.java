package io.ottla.records.contract;

import java.util.Locale;

/**
 * Why a record breaks a contract.
 *
 * @param message names the subject and the field, and quotes no data
 * @param mayBeOutdated whether a registration that the catalog has not seen could let the record pass
 */
public record Breach(Cause cause, String message, boolean mayBeOutdated) {
    /** The kinds of breaches. */
    public enum Cause {
        /** It has neither a prefix nor a header that names a schema. */
        NO_SCHEMA,
        /** The registry lacks the schema. */
        UNKNOWN_SCHEMA,
        /** The schema is not in the topic's subject. */
        WRONG_SUBJECT,
        /** The schema is in the subject, but not among the newest versions that the topic takes. */
        OLD_VERSION,
        /** The data does not fit the schema. */
        CONTENT,
        /** The check would take too much work or memory, or the schema cannot be used. */
        UNCHECKABLE;

        /** Its name in metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
