package io.ottla.streamsnode.launch;

/** An application cannot start or has failed. The message is one line for its user. */
public final class LaunchException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LaunchException(String message) {
        super(message);
    }

    LaunchException(String message, Throwable cause) {
        super(message.replace('\n', ' '), cause);
    }
}
