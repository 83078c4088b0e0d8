package io.ottla.protocol.outbound.connection;

/** Ends a connection that has reached the wrong node, or seems to have. */
public final class MisdirectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MisdirectedException(String message) {
        super(message);
    }
}
