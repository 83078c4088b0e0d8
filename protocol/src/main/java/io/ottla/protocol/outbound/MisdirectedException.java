package io.ottla.protocol.outbound;

/** Ends a connection that has reached the wrong node, or seems to have. */
final class MisdirectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MisdirectedException(String message) {
        super(message);
    }
}
