package io.ottla.schemas;

/** The framing of a key or value is invalid. The message continues the words "the record". */
public final class MalformedRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** With a message for the client. */
    public MalformedRecord(String message) {
        super(message, null, false, false);
    }
}
