package io.ottla.multinode.hostile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** Connections from a second loopback address that send and never read. The node may close any of them at any time. */
final class Crowd implements AutoCloseable {
    private static final String SOURCE = "127.0.0.2";
    private static final int TIMEOUT_MS = 60_000;
    private static final int WRITE_MS = 500;

    private final List<Socket> sockets = new ArrayList<>();
    private final ExecutorService writers = Executors.newCachedThreadPool();

    Socket connect(String address) {
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        try {
            Socket socket = new Socket();
            sockets.add(socket);
            socket.setReceiveBufferSize(4_096);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.bind(new InetSocketAddress(SOURCE, 0));
            socket.connect(new InetSocketAddress("127.0.0.1", port), TIMEOUT_MS);
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect to " + address, e);
        }
    }

    Socket connect(String address, SSLContext tls) {
        Socket plain = connect(address);
        try {
            return tls.getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), false);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start TLS with " + address, e);
        }
    }

    /** Sends as much as the node takes. If it stops reading, the rest goes on in the background. */
    void offer(Socket socket, byte[]... parts) {
        CompletableFuture.supplyAsync(() -> write(socket, parts), writers)
                .completeOnTimeout(false, WRITE_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    private static boolean write(Socket socket, byte[]... parts) {
        try {
            for (byte[] part : parts) {
                socket.getOutputStream().write(part);
            }
            return true;
        } catch (IOException closedByTheNode) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        writers.shutdown();
    }
}
