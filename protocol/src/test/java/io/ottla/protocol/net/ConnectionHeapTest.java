package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import io.ottla.limits.heap.HeapShare;
import io.ottla.protocol.net.frames.RequestReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What connections and their parsed requests hold on the heap. */
class ConnectionHeapTest extends ConnectionFixture {
    private final List<EmbeddedChannel> others = new ArrayList<>();

    @AfterEach
    void closeOthers() {
        others.forEach(EmbeddedChannel::close);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 12})
    void chargesEachElementUntilTheResponseIsWritten(int version) {
        send(taking(10), version, 1);
        assertThat(heap.heldBytes()).isBetween(HEAP_BYTES / 10L, HEAP_BYTES / 10L + 2_000);

        metadata.asked(0).reply().complete(new MetadataResponseData());
        channel.runPendingTasks();
        assertThat(heap.heldBytes()).isZero();
        channel.releaseOutbound();
    }

    @Test
    void chargesStringsAndUnknownFields() {
        ApiVersionsRequestData request = new ApiVersionsRequestData().setClientSoftwareName("x".repeat(30_000));
        for (int tag = 100; tag < 1_100; tag++) {
            request.unknownTaggedFields().add(new RawTaggedField(tag, new byte[0]));
        }
        send(request, 3, 1);

        assertThat(heap.heldBytes()).isGreaterThan(3 * 30_000 + 1_000 * RequestReader.ELEMENT_BYTES);
    }

    @Test
    void refusesAnArrayBeyondTheShareBeforeItIsBuilt() {
        int elements = (int) (HeapShare.REQUESTS.bytes() / RequestReader.ELEMENT_BYTES) + 1;
        ByteBuffer start = Frames.request(taking(0), 1, 1);
        ByteBuffer frame = ByteBuffer.allocate(start.remaining() + elements);
        frame.put(start).putInt(frame.position() - Integer.BYTES, elements).clear();

        assertThatThrownBy(() -> port.parser().parse(frame)).hasMessageContaining("bytes of heap");
    }

    @Test
    void readsOneRequestAtATimeWhileTheShareIsHalfFull() {
        send(taking(51), 1, 1);
        send(taking(0), 1, 2);
        assertThat(metadata.count()).isEqualTo(1);

        connect().writeInbound(Frames.framed(taking(0), 1, 1));
        assertThat(metadata.count())
                .as("with the first request of another connection")
                .isEqualTo(2);

        metadata.asked(0).reply().complete(new MetadataResponseData());
        channel.runPendingTasks();
        assertThat(metadata.count()).isEqualTo(3);
        channel.releaseOutbound();
    }

    @Test
    void closesTheConnectionThatHoldsTheMost() {
        send(taking(45), 1, 1);
        EmbeddedChannel larger = connect();
        larger.writeInbound(Frames.framed(taking(60), 1, 1));
        larger.runPendingTasks();
        assertThat(larger.isOpen()).isFalse();
        assertThat(metadata.count()).isEqualTo(1);

        connect().writeInbound(Frames.framed(taking(30), 1, 1));
        connect().writeInbound(Frames.framed(taking(30), 1, 1));
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isFalse();
        assertThat(metadata.count()).isEqualTo(3);
        assertThat(metrics.badRequests()).isEqualTo(2);
    }

    @Test
    void closesTheIdlestConnectionsForNewOnesButNoFollower() {
        connection.servesCluster();
        for (int i = 0; i < 3 * FITTING; i++) {
            connect();
        }
        others.forEach(EmbeddedChannel::runPendingTasks);

        assertThat(others.stream().filter(EmbeddedChannel::isOpen).count()).isBetween(FITTING - 5L, FITTING - 1L);
        assertThat(others.get(0).isOpen()).isFalse();
        assertThat(others.get(others.size() - 1).isOpen()).isTrue();
        assertThat(channel.isOpen()).isTrue();
        assertThat(metrics.refusedConnections()).isGreaterThan(2 * FITTING);
    }

    /** A request whose elements take so many percent of the share. */
    private static MetadataRequestData taking(int percent) {
        int elements = (int) ((long) HEAP_BYTES * percent / 100 / RequestReader.ELEMENT_BYTES);
        return new MetadataRequestData().setTopics(Collections.nCopies(elements, new MetadataRequestTopic()));
    }

    private EmbeddedChannel connect() {
        EmbeddedChannel other = new EmbeddedChannel();
        other.pipeline().addLast(new Connection(port, other, connection.caller(), "other"));
        other.pipeline().fireChannelActive();
        others.add(other);
        return other;
    }
}
