package io.ottla.web;

import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that one connection holds, and keeps the {@link ConnectionBudget} informed. Thread-safe. */
final class Footprint {
    /** Akka's stages and actors, measured at 22 KiB, and a head of the ordinary size. */
    private static final int PLAIN_BYTES = 32 << 10;

    /** Like {@link #PLAIN_BYTES}, but with TLS, measured at 116 KiB. Akka's TLS actor has 89 KiB of buffers that no setting changes. */
    private static final int TLS_BYTES = 128 << 10;

    /** The pieces of a response that queue up behind a full socket. Akka's TLS has buffers on both of its sides. */
    private static final int PLAIN_OUTPUT_BYTES = 128 << 10;

    private static final int TLS_OUTPUT_BYTES = 1 << 20;

    /** The objects around one piece of a body, which may be a single byte. */
    private static final int PIECE_BYTES = 96;

    /** A connection that holds less than this beyond an idle one is no burden. */
    private static final int BURDEN_BYTES = 64 << 10;

    private static final long STALLED_MS = 1_000;

    /** Whom the connection serves, which decides how soon it is closed for others. */
    enum Role {
        /** It has made no request yet, or its last one was public or was denied. */
        STRANGER,
        /** Its last request was admitted. The body may still be arriving. */
        USER,
        /** A handler works for it or streams to it. Other limits bound these, so it is never closed, and only an unfinished record counts. */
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
    private @Nullable Runnable refuseBody;
    private long recordBytes;
    private @Nullable Runnable refuseRecord;
    private long responseBytes;
    private long writtenBytes;
    private boolean blocked;
    private long countedAsUser;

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

    /** Refuses a user's unfinished body or record, so that it gets a status. Aborts any other connection, unless work has begun. */
    void evict() {
        Runnable refuse = takeBackBody();
        if (refuse != null) {
            refuse.run();
        } else if (role != Role.WORKING) {
            ended();
            abort.run();
        }
    }

    private synchronized @Nullable Runnable takeBackBody() {
        Runnable refuse = refuseRecord != null ? refuseRecord : role == Role.USER ? refuseBody : null;
        refuseRecord = null;
        recordBytes = 0;
        refuseBody = null;
        bodyBytes = 0;
        activeNanos = budget.now();
        recount();
        return refuse;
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

    /** A route keeps a piece of a body until it has the whole. {@code refuse} makes it drop them all, and must not block. */
    void buffered(int bytes, Runnable refuse) {
        change(() -> {
            bodyBytes += (long) bytes + PIECE_BYTES;
            refuseBody = refuse;
        });
    }

    /** A stream holds so many bytes of an unfinished record from now on. {@code refuse} makes it drop them, and must not block. */
    void holdsRecord(long bytes, Runnable refuse) {
        change(() -> {
            recordBytes = bytes;
            refuseRecord = bytes > 0 ? refuse : null;
        });
    }

    /** A response of this length is on its way to the socket. A negative length is an unknown one. */
    synchronized void responding(long length) {
        responseBytes += length < 0 ? TLS_OUTPUT_BYTES : length;
    }

    /** The socket has taken so many bytes, and waits for more. */
    void written(int bytes) {
        change(() -> {
            blocked = false;
            writtenBytes += bytes;
            if (writtenBytes >= responseBytes) {
                writtenBytes = 0;
                responseBytes = 0;
            }
        });
    }

    /** A response waits for the socket. */
    void blocked() {
        change(() -> blocked = true);
    }

    /** A new role also ends the body of the former one. */
    void become(Role next) {
        change(() -> {
            role = next;
            bodyBytes = 0;
            refuseBody = null;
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
        long waitingBytes = role == Role.WORKING ? 0 : (tls ? TLS_BYTES : PLAIN_BYTES) + extraBytes();
        long now = open ? waitingBytes + recordBytes : 0;
        long asUser = role == Role.STRANGER ? 0 : now;
        budget.count(now - counted, asUser - countedAsUser);
        counted = now;
        countedAsUser = asUser;
    }

    /** A response that waits is there twice: as it was made, and as it is sent. */
    private long extraBytes() {
        long output = Math.min(2 * responseBytes, tls ? TLS_OUTPUT_BYTES : PLAIN_OUTPUT_BYTES);
        return parserBytes + aheadBytes + bodyBytes + (blocked ? output : 0);
    }

    /** Whether it holds much, and either can be told so by a status or does not move. */
    synchronized boolean isBurden(long nowNanos) {
        if (role == Role.WORKING || refuseRecord != null) {
            return recordBytes >= BURDEN_BYTES;
        }
        return extraBytes() >= BURDEN_BYTES && (refuseBody != null || stillMs(nowNanos) >= STALLED_MS);
    }

    /** The heap of the current request's head. */
    synchronized long requestBytes() {
        return headBytes + parserBytes;
    }

    long counted() {
        return counted;
    }

    long stillMs(long nowNanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - activeNanos));
    }

    Role role() {
        return role;
    }

    InetAddress address() {
        return address;
    }
}
