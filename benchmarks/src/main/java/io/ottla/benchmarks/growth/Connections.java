package io.ottla.benchmarks.growth;

import io.ottla.benchmarks.rig.Refusal;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;

/** Many connections to one node. Each has had an answer to ApiVersions. */
final class Connections implements AutoCloseable {
    private static final byte[] CLIENT = "scale".getBytes(StandardCharsets.UTF_8);

    private final List<SocketChannel> channels = new ArrayList<>();

    Connections(int port, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            try {
                channels.add(SocketChannel.open(new InetSocketAddress("127.0.0.1", port)));
            } catch (SocketException refused) {
                throw new Refusal("connection " + (i + 1) + " of " + count + " failed (" + refused.getMessage()
                        + "); check 'ulimit -Hn'");
            }
            ask(i);
        }
    }

    /** Sends ApiVersions on one connection, and reads the answer. */
    void ask(int number) throws IOException {
        SocketChannel channel = channels.get(number);
        ByteBuffer request = ByteBuffer.allocate(14 + CLIENT.length)
                .putInt(10 + CLIENT.length)
                .putShort(ApiKeys.API_VERSIONS.id)
                .putShort((short) 0)
                .putInt(number)
                .putShort((short) CLIENT.length)
                .put(CLIENT)
                .flip();
        while (request.hasRemaining()) {
            channel.write(request);
        }
        read(channel, read(channel, Integer.BYTES).getInt());
    }

    private static ByteBuffer read(SocketChannel channel, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer) < 0) {
                throw new EOFException("the node closed a connection");
            }
        }
        return buffer.flip();
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel channel : channels) {
            channel.close();
        }
    }
}
