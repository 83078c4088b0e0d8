package io.ottla.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class SendBuffersTest {
    @Test
    void aFewStreamsKeepTheSystemsBufferAndAllTogetherAreBounded() {
        long granted = 0;
        int large = 0;
        for (int stream = 0; stream < 4_096; stream++) {
            int bytes = SendBuffers.forNextStream(granted);
            large += bytes == SendBuffers.SYSTEM_BYTES ? 1 : 0;
            granted += bytes;
        }

        assertThat(large).isEqualTo(8);
        assertThat(granted).isLessThan(224L << 20);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theKernelTakesNoMoreThanThatForAClientThatDoesNotRead() throws IOException {
        InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ServerSocketChannel port = ServerSocketChannel.open().bind(loopback);
                SocketChannel client = SocketChannel.open().setOption(StandardSocketOptions.SO_RCVBUF, 4_096)) {
            client.connect(port.getLocalAddress());
            try (SocketChannel served = port.accept()) {
                served.configureBlocking(false);
                new Connection(served, null, 0).limitSendBuffer(256 << 10);

                assertThat(served.write(ByteBuffer.allocate(8 << 20))).isBetween(64 << 10, 384 << 10);
            }
        }
    }
}
