package io.ottla.server;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Readiness notification for a systemd unit of {@code Type=notify}. */
final class Systemd {
    private static final Logger log = LoggerFactory.getLogger(Systemd.class);

    private Systemd() {}

    /** Whether the process runs in such a unit. */
    static boolean listens() {
        return System.getenv("NOTIFY_SOCKET") != null;
    }

    /** The JDK has no Unix datagram sockets, so systemd's own tool sends it. */
    static void notifyReady() {
        try {
            new ProcessBuilder("systemd-notify", "--ready").inheritIO().start();
        } catch (IOException e) {
            log.warn("cannot tell systemd that the node is ready: {}", e.getMessage());
        }
    }
}
