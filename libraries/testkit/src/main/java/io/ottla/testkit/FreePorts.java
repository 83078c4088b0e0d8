package io.ottla.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds ports that stay free while a broker is stopped. They are below the range from which systems serve port 0 and outgoing
 * connections. Each JVM claims a block of ports by keeping the block's first port open, so parallel builds do not collide.
 */
final class FreePorts {
    private static final int LOWEST = 10_000;
    private static final int BLOCK_PORTS = 500;
    private static final int BLOCKS = 44;

    private static final List<ServerSocket> CLAIMS = new ArrayList<>();
    private static final Deque<Integer> UNUSED = new ArrayDeque<>();

    private FreePorts() {}

    /** Loopback ports that are free now, in ascending order. */
    static synchronized List<Integer> take(int count) {
        List<Integer> found = new ArrayList<>();
        while (found.size() < count) {
            if (UNUSED.isEmpty()) {
                claimBlock();
            }
            int port = UNUSED.removeFirst();
            if (isFree(port)) {
                found.add(port);
            }
        }
        return found.stream().sorted().toList();
    }

    /** Returns a closed broker's ports. They are reused last, because its clients may still be reconnecting. */
    static synchronized void release(List<Integer> ports) {
        UNUSED.addAll(ports);
    }

    private static void claimBlock() {
        for (int first = LOWEST; first < LOWEST + BLOCKS * BLOCK_PORTS; first += BLOCK_PORTS) {
            try {
                CLAIMS.add(listen(first));
            } catch (IOException claimedByAnother) {
                continue;
            }
            IntStream.range(first + 1, first + BLOCK_PORTS).forEach(UNUSED::add);
            return;
        }
        throw new IllegalStateException("no free ports from " + LOWEST + " to " + (LOWEST + BLOCKS * BLOCK_PORTS));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
