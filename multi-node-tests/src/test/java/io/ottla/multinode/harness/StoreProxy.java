package io.ottla.multinode.harness;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.Utils;

/** Stands between the nodes and an S3 server, and falsifies the reads of replication through the store. All other requests pass. */
public final class StoreProxy implements AutoCloseable {
    private static final String NOT_FOUND = "<Error><Code>NoSuchKey</Code></Error>";
    private static final Pattern READ = Pattern.compile("GET [^ ?]*/relay/");

    private final ServerSocket listener = new ServerSocket();
    private final InetSocketAddress server;
    private volatile Fault fault = Fault.NONE;

    /** What happens to such a read. */
    public enum Fault {
        NONE,
        /** The object is missing. */
        LOSES,
        /** A bit of the object is wrong. */
        DAMAGES
    }

    /** Listens at one {@code HOST:PORT} for the server at another. */
    public StoreProxy(String address, String serverAddress) throws IOException {
        server = socketAddress(serverAddress);
        listener.bind(socketAddress(address));
        untilClosed(() -> {
            while (true) {
                Socket client = listener.accept();
                untilClosed(() -> serve(client));
            }
        });
    }

    private static InetSocketAddress socketAddress(String address) {
        return new InetSocketAddress(Utils.getHost(address), Utils.getPort(address));
    }

    /** From now on. */
    public void cause(Fault next) {
        fault = next;
    }

    private interface Copying {
        void run() throws IOException;
    }

    private static void untilClosed(Copying copying) {
        Thread.ofVirtual().start(() -> {
            try {
                copying.run();
            } catch (IOException closed) {
                // The other end learns of it from its own socket.
            }
        });
    }

    /** A client sends a request only after the last response, so each begins a read of its own. */
    private void serve(Socket client) throws IOException {
        try (client;
                Socket upstream = new Socket(server.getAddress(), server.getPort())) {
            client.setTcpNoDelay(true);
            upstream.setTcpNoDelay(true);
            AtomicBoolean damages = new AtomicBoolean();
            untilClosed(() -> copyResponses(upstream, client, damages));
            byte[] bytes = new byte[1 << 16];
            for (int count; (count = client.getInputStream().read(bytes)) > 0; ) {
                boolean reads = READ.matcher(new String(bytes, 0, Math.min(count, 200), StandardCharsets.ISO_8859_1))
                        .lookingAt();
                damages.set(reads && fault == Fault.DAMAGES);
                if (reads && fault == Fault.LOSES) {
                    client.getOutputStream()
                            .write(("HTTP/1.1 404 Not Found\r\nContent-Length: " + NOT_FOUND.length() + "\r\n\r\n"
                                            + NOT_FOUND)
                                    .getBytes(StandardCharsets.ISO_8859_1));
                } else {
                    upstream.getOutputStream().write(bytes, 0, count);
                }
            }
        }
    }

    private static void copyResponses(Socket upstream, Socket client, AtomicBoolean damages) throws IOException {
        try (client) {
            byte[] bytes = new byte[1 << 16];
            for (int count; (count = upstream.getInputStream().read(bytes)) > 0; ) {
                // A read that ends with a line feed may have headers alone.
                if (damages.get() && bytes[count - 1] != '\n') {
                    bytes[count - 1] ^= 1;
                }
                client.getOutputStream().write(bytes, 0, count);
            }
        }
    }

    @Override
    public void close() {
        Utils.closeQuietly(listener, "the store's proxy");
    }
}
