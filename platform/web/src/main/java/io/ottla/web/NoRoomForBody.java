package io.ottla.web;

/** Fails a request body that the connections' share of the heap cannot hold. The front answers it with 503. */
public final class NoRoomForBody extends RuntimeException {
    private static final long serialVersionUID = 1;

    NoRoomForBody() {
        super("This node has no room for the request body; retry, or use another node", null, false, false);
    }
}
