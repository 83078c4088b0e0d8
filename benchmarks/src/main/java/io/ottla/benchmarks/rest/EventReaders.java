package io.ottla.benchmarks.rest;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** Many readers of server-sent events on one thread. They count records by a mark that each has once. */
final class EventReaders implements AutoCloseable {
    static final char MARK = '~';

    private static final long READ_TIMEOUT_MS = 60_000;

    private final Selector selector = Selector.open();
    private final ByteBuffer buffer = ByteBuffer.allocate(64 << 10);
    private int unanswered;
    private long marks;

    /** Sends all requests, and waits for none. */
    EventReaders(URI server, byte[] request, int count) throws IOException {
        for (; unanswered < count; unanswered++) {
            SocketChannel channel = SocketChannel.open(new InetSocketAddress(server.getHost(), server.getPort()));
            channel.write(ByteBuffer.wrap(request));
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        }
    }

    /** Reads until every reader has an answer, and all together have got so many more records. */
    void await(long records) throws IOException {
        for (long aim = marks + records; unanswered > 0 || marks < aim; ) {
            if (selector.select(READ_TIMEOUT_MS) == 0) {
                throw new IOException((aim - marks) + " records have not come");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                read(key);
            }
            selector.selectedKeys().clear();
        }
    }

    private void read(SelectionKey key) throws IOException {
        int count = ((SocketChannel) key.channel()).read(buffer.clear());
        if (count < 0) {
            throw new IOException("a stream has ended");
        }
        unanswered -= key.attach(this) == null ? 1 : 0;
        for (int index = 0; index < count; index++) {
            marks += buffer.array()[index] == MARK ? 1 : 0;
        }
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : selector.keys()) {
            key.channel().close();
        }
        selector.close();
    }
}
