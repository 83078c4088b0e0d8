package io.ottla.web;

import java.net.InetAddress;

/** Estimates the heap that one connection holds, and keeps the {@link ConnectionBudget} informed. Thread-safe. */
final class Footprint {
    /** Akka's stages and actors, and a head of the ordinary size. */
    private static final int PLAIN_BYTES = 32 << 10;

    /** The same with the buffers of Akka's TLS actor and of the engine. */
    private static final int TLS_BYTES = 144 << 10;

    /** The pieces of a response that queue up behind a full socket. Akka's TLS has buffers of 16 pieces on both of its sides. */
    private static final int PLAIN_OUTPUT_BYTES = 128 << 10;

    private static final int TLS_OUTPUT_BYTES = 1 << 20;

    /** The objects around one piece of a body, which may be a single byte. */
    private static final int PIECE_BYTES = 96;

    /** Whom the connection serves, which decides how soon it is closed for others. */
    enum Role {
        /** It has made no request yet, or its last one was public or has failed. */
        STRANGER,
        /** Its last request has succeeded, or the body of an admitted one is arriving. */
        USER,
        /** A handler works for it or streams to it. Other limits bound these, so it is neither counted nor closed. */
        WORKING
    }

    private final ConnectionBudget budget;
    private final InetAddress address;

    private volatile Role role = Role.STRANGER;
    private volatile long counted;
    private volatile long activeNanos;
    private volatile Runnable abort = () -> {};
    private boolean open;
    private boolean tls;
    private long parserBytes;
    private long headBytes;
    private long aheadBytes;
    private long bodyBytes;
    private boolean blocked;

    Footprint(ConnectionBudget budget, InetAddress address) {
        this.budget = budget;
        this.address = address;
    }

    /** Starts to count. {@code close} ends the connection at once, and must not block. */
    void open(boolean withTls, Runnable close) {
        abort = close;
        budget.add(this);
        change(() -> {
            open = true;
            tls = withTls;
        });
    }

    void ended() {
        budget.remove(this);
        synchronized (this) {
            open = false;
            recount();
        }
    }

    void evict() {
        ended();
        abort.run();
    }

    /** Bytes have come from the socket. */
    void received(int bytes) {
        change(() -> aheadBytes += bytes);
    }

    /** The parser is done with so many decrypted bytes. They stand for a little more on the wire. */
    void consumed(int bytes) {
        change(() -> aheadBytes = Math.max(0, aheadBytes - bytes - (tls ? bytes / 32 + 64 : 0)));
    }

    /** A head of this length goes to the parser, which then holds {@code objectBytes} for the connection. */
    void parsed(int length, long objectBytes) {
        change(() -> {
            headBytes = length;
            parserBytes = Math.max(parserBytes, objectBytes);
        });
    }

    /** A route keeps a piece of a body until it has the whole. */
    void buffered(int bytes) {
        change(() -> bodyBytes += (long) bytes + PIECE_BYTES);
    }

    /** Whether a response waits for the socket. */
    void blocked(boolean waits) {
        change(() -> blocked = waits);
    }

    /** A new role also ends the body of the former one. */
    void become(Role next) {
        change(() -> {
            role = next;
            bodyBytes = 0;
        });
    }

    private void change(Runnable update) {
        synchronized (this) {
            update.run();
            activeNanos = budget.now();
            recount();
        }
        budget.makeRoom();
    }

    private void recount() {
        long output = tls ? TLS_OUTPUT_BYTES : PLAIN_OUTPUT_BYTES;
        long bytes = (tls ? TLS_BYTES : PLAIN_BYTES) + parserBytes + aheadBytes + bodyBytes + (blocked ? output : 0);
        long now = open && role != Role.WORKING ? bytes : 0;
        budget.count(now - counted);
        counted = now;
    }

    /** The heap of the current request's head. */
    synchronized long requestBytes() {
        return headBytes + parserBytes;
    }

    long counted() {
        return counted;
    }

    long activeNanos() {
        return activeNanos;
    }

    Role role() {
        return role;
    }

    InetAddress address() {
        return address;
    }
}
