package io.ottla.web;

/** Fails a request body that the connections' share of the heap cannot hold. The front answers it with 503. */
public final class NoRoomForBody extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Without a stack trace, because it is no fault of the code. */
    public NoRoomForBody() {
        super("This node has no room for the request body; retry, or use another node", null, false, false);
    }
}
