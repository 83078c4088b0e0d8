package io.ottla.actors.reply;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Reads the failures of futures, for the broker. */
public final class Stages {
    private Stages() {}

    /** The failure without the exceptions that futures wrap it in. A wrapper that has no cause is returned itself. */
    public static Throwable unwrap(Throwable failure) {
        Throwable cause = failure.getCause();
        boolean wrapper = failure instanceof CompletionException || failure instanceof ExecutionException;
        return wrapper && cause != null ? unwrap(cause) : failure;
    }
}
