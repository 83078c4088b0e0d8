package io.ottla.integration.mirror;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Utils;

/** A loopback address that leads to one cluster and later to another, like a load balancer. */
final class Relay implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final ServerSocket server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> sockets = new ArrayList<>();
    private int targetPort;
    private volatile boolean dropsResponses;

    Relay() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getByName(HOST));
    }

    String address() {
        return HOST + ":" + server.getLocalPort();
    }

    /** Closes all connections. New ones go to the port of this loopback address. */
    synchronized void switchTo(String address) {
        if (targetPort == 0) {
            threads.execute(this::accept);
        }
        disconnect();
        targetPort = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        dropsResponses = false;
    }

    /** Until the next switch, requests arrive and their responses are lost. */
    void dropResponses() {
        dropsResponses = true;
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                connect(server.accept());
            } catch (IOException e) {
                disconnect();
            }
        }
    }

    private synchronized void connect(Socket client) throws IOException {
        sockets.add(client);
        Socket broker = new Socket(server.getInetAddress(), targetPort);
        sockets.add(broker);
        threads.execute(() -> copy(client, broker, () -> false));
        threads.execute(() -> copy(broker, client, () -> dropsResponses));
    }

    private static void copy(Socket from, Socket to, BooleanSupplier drops) {
        byte[] buffer = new byte[8192];
        try (from;
                to) {
            var in = from.getInputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (!drops.getAsBoolean()) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            }
        } catch (IOException e) {
            // One side or a switch has closed the connection.
        }
    }

    private synchronized void disconnect() {
        sockets.forEach(socket -> Utils.closeQuietly(socket, "a relayed connection"));
        sockets.clear();
    }

    @Override
    public void close() throws IOException {
        server.close();
        disconnect();
        threads.shutdown();
    }
}
