package io.ottla.protocol.sasl;

/** A failed authentication. The message is for the operator's log and is never sent to the client. */
public final class LoginFailure extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int MAX_REASON_CHARS = 400;

    private final boolean undecided;

    /** The reason must not contain a secret. It may contain a client's text, so it is cut to one short line. */
    public LoginFailure(String reason) {
        this(reason, false);
    }

    private LoginFailure(String reason, boolean undecided) {
        super(
                reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS)).replaceAll("\\p{Cc}|\\R", "?"),
                null,
                false,
                false);
        this.undecided = undecided;
    }

    /** A login that this node cannot check yet. The client is disconnected, because it would not retry after a refusal. */
    public static LoginFailure undecided(String reason) {
        return new LoginFailure(reason, true);
    }

    /** Whether it was made by {@link #undecided}. */
    public boolean isUndecided() {
        return undecided;
    }

    static LoginFailure ofUser(String user, boolean exists) {
        return new LoginFailure((exists ? "wrong password for user " : "unknown user ") + user);
    }
}
