package io.ottla.tier.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A store has not done what was asked. The message names the cause for an operator, and never holds a secret. */
public final class StoreException extends IOException {
    private static final long serialVersionUID = 1;

    /** What went wrong. The names are labels of metrics. */
    public enum Kind {
        /** The store works, and has no such object. */
        MISSING,
        /** The store has returned other bytes than were stored, or fewer. */
        DAMAGED,
        /** The store asks for fewer requests. */
        THROTTLED,
        /** The bucket, the keys, the region, the certificate or a permission is wrong. */
        REFUSED,
        /** The store is unreachable, too slow or failing. */
        UNAVAILABLE
    }

    private final Kind kind;
    private final boolean timeout;

    /** A failure without another cause. */
    public StoreException(Kind kind, String message) {
        this(kind, message, null);
    }

    /** A failure with its cause. */
    public StoreException(Kind kind, String message, @Nullable Throwable cause) {
        this(kind, message, cause, false);
    }

    private StoreException(Kind kind, String message, @Nullable Throwable cause, boolean timeout) {
        super(message, cause);
        this.kind = kind;
        this.timeout = timeout;
    }

    /** A request has moved no bytes for too long. Its kind is UNAVAILABLE. */
    public static StoreException timeout(String message) {
        return new StoreException(Kind.UNAVAILABLE, message, null, true);
    }

    /** A copy of this failure with this cause. */
    public StoreException causedBy(Throwable cause) {
        return new StoreException(kind, String.valueOf(getMessage()), cause, timeout);
    }

    /** Whether a request has moved no bytes for too long. */
    public boolean isTimeout() {
        return timeout;
    }

    /** What went wrong. */
    public Kind kind() {
        return kind;
    }

    /** Throws this unless it is about one object. A failure of the whole store says nothing of an object. */
    public void rethrowUnlessOfObject() throws StoreException {
        if (kind() != Kind.MISSING && kind() != Kind.DAMAGED) {
            throw this;
        }
    }
}
