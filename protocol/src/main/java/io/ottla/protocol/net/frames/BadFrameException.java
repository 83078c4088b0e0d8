package io.ottla.protocol.net.frames;

/** The bytes of a connection are no requests; it cannot be read any further. */
public final class BadFrameException extends Exception {
    private static final long serialVersionUID = 1L;

    BadFrameException(String message) {
        super(message, null, false, false);
    }

    /** A frame length outside of its limits. The first bytes of a TLS handshake read as such a length. */
    static BadFrameException ofLength(int length, String limits) {
        String hint = (length >>> Short.SIZE) == 0x1603 ? "; the client uses TLS but the listener does not" : "";
        return new BadFrameException("a request of " + length + " bytes; " + limits + hint);
    }
}
