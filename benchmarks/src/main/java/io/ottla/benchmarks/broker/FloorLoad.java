package io.ottla.benchmarks.broker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** The client of one sample of {@link FloorServer}. It has one request in flight. */
final class FloorLoad implements AutoCloseable {
    private final SocketChannel channel;
    private final boolean producing;
    private final ByteBuffer number = ByteBuffer.allocateDirect(Integer.BYTES);
    private final ByteBuffer data;

    FloorLoad(String address, Workload workload) throws IOException {
        producing = workload.kind() == Workload.Kind.PRODUCE;
        data = ByteBuffer.allocateDirect(producing ? FloorServer.FRAME_BYTES : FloorServer.FETCH_BYTES);
        data.putInt(0, FloorServer.checksum(data));
        String[] hostAndPort = address.split(":");
        channel = SocketChannel.open(new InetSocketAddress(hostAndPort[0], Integer.parseInt(hostAndPort[1])));
        channel.socket().setTcpNoDelay(true);
        channel.write(number.putInt(0, producing ? FloorServer.APPEND : FloorServer.SEND));
        FloorServer.read(channel, number);
    }

    /** Runs until the deadline of {@link System#nanoTime}, and returns the number of bytes moved. */
    long run(long deadline) throws IOException {
        ByteBuffer request = producing ? data : number;
        long bytes = 0;
        while (System.nanoTime() < deadline && (!producing || bytes < Load.MAX_PRODUCED_BYTES)) {
            request.clear();
            while (request.hasRemaining()) {
                channel.write(request);
            }
            FloorServer.read(channel, producing ? number : data);
            bytes += data.capacity();
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
