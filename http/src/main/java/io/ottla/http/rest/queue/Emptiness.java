package io.ottla.http.rest.queue;

import java.util.Locale;

/** Why a lease request has got no records, in the order of the protocol's numbers. If several apply, the worker gets the last in this list. */
public enum Emptiness {
    NO_RECORDS,
    ALL_HELD,
    DELAYED,
    OPEN_TRANSACTION,
    LOADING,
    LIMIT_REACHED,
    THROTTLED,
    /** A leader gives no reason. */
    UNKNOWN;

    static Emptiness of(int number) {
        return number >= 0 && number < values().length ? values()[number] : UNKNOWN;
    }

    /** Its name in an answer. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
