package io.ottla.benchmarks.broker;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * The least that a broker must do, on one blocking thread. A connection's first number selects a program: one reads
 * frames, checks their CRC and appends them to a file; the other only sends a file. Runs until it is killed.
 *
 * <pre>
 *   FloorServer PORT FILE
 * </pre>
 */
final class FloorServer {
    static final int APPEND = 0;
    static final int SEND = 1;
    static final int FRAME_BYTES = 65_536;
    static final int FETCH_BYTES = 1 << 20;
    private static final long FILE_BYTES = 128L * FETCH_BYTES;

    private final ByteBuffer number = ByteBuffer.allocateDirect(Integer.BYTES);
    private final ByteBuffer frame = ByteBuffer.allocateDirect(FRAME_BYTES);

    private FloorServer() {}

    public static void main(String[] arguments) throws IOException {
        FloorServer floor = new FloorServer();
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[0])));
            while (true) {
                try (SocketChannel client = server.accept();
                        FileChannel file = FileChannel.open(
                                Path.of(arguments[1]),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.READ,
                                StandardOpenOption.WRITE,
                                StandardOpenOption.DELETE_ON_CLOSE)) {
                    floor.serve(client, file);
                } catch (EOFException sampleEnded) {
                    // The next sample has its own connection.
                }
            }
        }
    }

    private void serve(SocketChannel client, FileChannel file) throws IOException {
        client.socket().setTcpNoDelay(true);
        if (read(client, number).getInt() == APPEND) {
            append(client, file);
        } else {
            send(client, file);
        }
    }

    private void append(SocketChannel client, FileChannel file) throws IOException {
        while (true) {
            client.write(number.clear()); // Says "ready" the first time, and then acknowledges a frame.
            if (read(client, frame).getInt(0) != checksum(frame)) {
                throw new IOException("a frame has a wrong CRC");
            }
            while (frame.hasRemaining()) {
                file.write(frame);
            }
        }
    }

    private void send(SocketChannel client, FileChannel file) throws IOException {
        while (file.position() < FILE_BYTES) {
            file.write(frame.clear());
        }
        client.write(number.clear());
        for (long position = 0; ; position %= FILE_BYTES) {
            read(client, number);
            long end = position + FETCH_BYTES;
            while (position < end) {
                position += file.transferTo(position, end - position, client);
            }
        }
    }

    /** Covers all of a frame but its first four bytes, which hold the checksum. */
    static int checksum(ByteBuffer frame) {
        CRC32C crc = new CRC32C();
        crc.update(frame.slice(Integer.BYTES, FRAME_BYTES - Integer.BYTES));
        return (int) crc.getValue();
    }

    static ByteBuffer read(SocketChannel channel, ByteBuffer buffer) throws IOException {
        buffer.clear();
        while (buffer.hasRemaining()) {
            if (channel.read(buffer) < 0) {
                throw new EOFException("the connection was closed");
            }
        }
        return buffer.flip();
    }
}
