package io.ottla.web.peer;

import java.util.Optional;

/**
 * Basic credentials with which a worker process calls its own node as one principal. They are valid only at the process
 * that issued them, so they expire when it exits.
 */
public final class WorkerPasswords {
    /** The user name that goes with every password. */
    public static final String USER = "ottla-worker";

    private static final NodeKey KEY = NodeKey.random();

    private WorkerPasswords() {}

    /** The password of a principal such as {@code User:alice}. */
    public static String issue(String principal) {
        return KEY.signedName(principal, USER);
    }

    /** The principal of a password that this process issued. */
    public static Optional<String> principal(String password) {
        return KEY.verifiedName(password, USER);
    }
}
