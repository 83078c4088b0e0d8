package io.ottla.integration.rest;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeTopicPartitionsResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * A loopback relay that makes a broker look as if it learned of topics late: on each connection, the first two
 * descriptions of a topic say that it is unknown. Every request must have a response.
 */
final class LaggingBroker implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int HIDDEN_DESCRIPTIONS = 2;
    private static final short UNKNOWN = Errors.UNKNOWN_TOPIC_OR_PARTITION.code();

    private final ServerSocket server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    LaggingBroker() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getByName(HOST));
    }

    String address() {
        return HOST + ":" + server.getLocalPort();
    }

    /** Starts relaying to the port of this loopback address. */
    void relayTo(String address) {
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        threads.execute(() -> {
            try {
                while (true) {
                    Socket client = server.accept();
                    sockets.add(client);
                    threads.execute(() -> relay(client, port));
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
    }

    private void relay(Socket client, int port) {
        Map<String, Integer> descriptions = new HashMap<>();
        try (client;
                Socket broker = new Socket(server.getInetAddress(), port)) {
            while (true) {
                ByteBuffer request = read(client);
                RequestHeader header = RequestHeader.parse(request.duplicate());
                write(broker, request);
                write(client, hideTopics(header, read(broker), descriptions));
            }
        } catch (IOException closed) {
            // One side has closed the connection.
        }
    }

    private static ByteBuffer hideTopics(RequestHeader request, ByteBuffer bytes, Map<String, Integer> descriptions) {
        AbstractResponse response = AbstractResponse.parseResponse(bytes.duplicate(), request);
        if (response instanceof MetadataResponse metadata) {
            metadata.data().topics().stream()
                    .filter(topic -> topic.errorCode() == 0 && isHidden(topic.name(), descriptions))
                    .forEach(topic -> topic.setErrorCode(UNKNOWN).setPartitions(List.of()));
        } else if (response instanceof DescribeTopicPartitionsResponse described) {
            described.data().topics().stream()
                    .filter(topic -> topic.errorCode() == 0 && isHidden(topic.name(), descriptions))
                    .forEach(topic -> topic.setErrorCode(UNKNOWN).setPartitions(List.of()));
        } else {
            return bytes;
        }
        ResponseHeader header = request.toResponseHeader();
        return RequestUtils.serialize(header.data(), header.headerVersion(), response.data(), request.apiVersion());
    }

    private static boolean isHidden(String topic, Map<String, Integer> descriptions) {
        return descriptions.merge(topic, 1, Integer::sum) <= HIDDEN_DESCRIPTIONS;
    }

    private static ByteBuffer read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    private static void write(Socket socket, ByteBuffer frame) throws IOException {
        ByteBuffer framed = ByteBuffer.allocate(Integer.BYTES + frame.remaining());
        socket.getOutputStream()
                .write(framed.putInt(frame.remaining()).put(frame).array());
    }

    @Override
    public void close() throws IOException {
        server.close();
        sockets.forEach(socket -> Utils.closeQuietly(socket, "a relayed connection"));
        threads.shutdown();
    }
}
