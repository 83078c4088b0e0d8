package io.ottla.protocol.net;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Whether anything moves on a connection, and whether it holds memory that others wait for.
 *
 * <p>Noted by the connection's event loop, read by whoever looks after all connections.
 */
final class Motion {
    /** How long a half-sent response may stand still while others wait for the memory it holds. */
    private static final Duration MAX_STALL = Duration.ofSeconds(30);

    private final PortContext port;
    private final OutputProgress output;
    private volatile long lastMovedNanos = System.nanoTime();
    private volatile boolean writing;
    private volatile boolean wasMuted;
    private final AtomicInteger mutes = new AtomicInteger();

    /** What there is to say of a connection. */
    enum Verdict {
        FINE("it is fine"),
        IDLE("nothing has moved for too long"),
        UNREAD("it takes no response while others wait for memory");

        private final String reason;

        Verdict(String reason) {
            this.reason = reason;
        }

        String reason() {
            return reason;
        }
    }

    Motion(PortContext port, Channel channel) {
        this.port = port;
        this.output = new OutputProgress(channel);
    }

    /** Something has come in. */
    void received() {
        lastMovedNanos = System.nanoTime();
    }

    /** Requests are done; {@code stillWriting} while a response is on its way into the socket. */
    void answered(boolean stillWriting) {
        lastMovedNanos = System.nanoTime();
        writing = stillWriting;
    }

    /** Starts one quota delay (KIP-219). A connection is not idle while it is muted. */
    void mute() {
        mutes.incrementAndGet();
        wasMuted = true;
    }

    /** Ends one quota delay. */
    void unmute() {
        received();
        mutes.decrementAndGet();
    }

    long lastMovedNanos() {
        return lastMovedNanos;
    }

    boolean wasMuted() {
        return wasMuted;
    }

    boolean isMuted() {
        return mutes.get() > 0;
    }

    /** Whether only the event loop can tell if anything moves. */
    boolean isWriting() {
        return writing;
    }

    /** Looks at the connection; on its event loop while it is writing. */
    Verdict judge(long nowNanos) {
        if (writing && output.hasMoved()) {
            lastMovedNanos = nowNanos;
        }
        boolean muted = isMuted();
        long still = nowNanos - lastMovedNanos;
        if (!muted && still > port.settings().maxIdleNanos()) {
            return Verdict.IDLE;
        }
        if (still <= MAX_STALL.toNanos()) {
            return Verdict.FINE;
        }
        boolean scarce =
                port.responseMemory().exhausted() || port.connections().heap().isCrowded();
        return writing && scarce ? Verdict.UNREAD : Verdict.FINE;
    }
}
