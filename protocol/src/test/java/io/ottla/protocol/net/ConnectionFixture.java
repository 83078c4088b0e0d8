package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ottla.actors.access.Caller;
import io.ottla.actors.node.vitals.StallDetector;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.protocol.api.ApiHandlers;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.frames.RequestParser;
import io.ottla.protocol.net.memory.RequestBudgets;
import io.ottla.protocol.net.memory.RequestHeap;
import io.ottla.protocol.net.memory.RequestMemory;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterEach;

/** A connection on an embedded channel. After each test it must hold no memory. */
public abstract class ConnectionFixture {
    static final int HEAP_BYTES = 32 << 20;
    static final int FITTING = 250;
    public static final int MAX_IN_FLIGHT = 4;
    public static final long MAX_QUEUED_BYTES = 100_000;

    public final TestHandler metadata = TestHandler.of(ApiKeys.METADATA);
    public final TestHandler produce = new TestHandler(ApiKeys.PRODUCE, 0, 13);
    public final TestHandler fetch = TestHandler.of(ApiKeys.FETCH);
    final TestHandler versions = TestHandler.of(ApiKeys.API_VERSIONS);
    final RequestMetrics metrics = new RequestMetrics();
    public final RequestBudgets budgets = RequestBudgets.of(MAX_QUEUED_BYTES, MAX_QUEUED_BYTES);
    public final RequestMemory memory = budgets.ordinary();
    final RequestMemory responseMemory = new RequestMemory(MAX_QUEUED_BYTES);
    private final KafkaPortSettings settings = new KafkaPortSettings(
            List.of(new Listener("PLAINTEXT", "", 0)),
            1,
            4_000_000,
            MAX_IN_FLIGHT,
            MAX_QUEUED_BYTES,
            Duration.ofMinutes(10),
            10,
            10,
            Map.of(),
            -1,
            -1,
            50);
    final AtomicLong nanos = new AtomicLong();
    final RequestHeap heap = new RequestHeap(HEAP_BYTES);
    private final Connections connections = new Connections(settings, FITTING, heap);
    public final SlowChannel channel = new SlowChannel();
    final PortContext port = new PortContext(
            settings,
            new RequestParser(ApiHandlers.of(List.of(
                    metadata,
                    produce,
                    fetch,
                    versions,
                    TestHandler.of(ApiKeys.SASL_HANDSHAKE),
                    TestHandler.of(ApiKeys.SASL_AUTHENTICATE)))),
            budgets,
            responseMemory,
            metrics,
            connections,
            new RateLimitedLog(line -> {}),
            new StallDetector(nanos::get, unused -> {}));
    public final Connection connection = new Connection(
            port, channel, new Caller(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), "PLAINTEXT"), "test");

    /** A channel whose client takes only so many bytes. */
    public static final class SlowChannel extends EmbeddedChannel {
        public long takes = Long.MAX_VALUE;

        @Override
        protected void doWrite(ChannelOutboundBuffer in) throws Exception {
            if (takes == Long.MAX_VALUE) {
                super.doWrite(in);
            } else if (in.current() != null) {
                in.progress(takes);
            }
        }
    }

    public ConnectionFixture() {
        channel.pipeline().addLast(connection);
        channel.pipeline().fireChannelActive();
    }

    @AfterEach
    void leavesNothingBehind() {
        channel.close();
        channel.runPendingTasks();
        assertThat(budgets.heldBytes()).isZero();
        assertThat(responseMemory.heldBytes()).isZero();
        assertThat(heap.heldBytes()).isZero();
        assertThat(connections.open()).isEmpty();
    }

    public void send(ApiMessage request, int version, int correlationId) {
        channel.writeInbound(Frames.framed(request, version, correlationId));
    }

    MetadataResponseData receiveMetadata(int correlationId) {
        MetadataResponseData response = new MetadataResponseData();
        receive(correlationId, (short) 1, response, (short) 12);
        return response;
    }

    void receive(int correlationId, short headerVersion, ApiMessage response, short version) {
        channel.runPendingTasks();
        ByteBuf sent = channel.readOutbound();
        assertThat(sent).as("a response").isNotNull();
        assertThat(sent.readInt()).isEqualTo(sent.readableBytes());
        ByteBufferAccessor reader = new ByteBufferAccessor(sent.nioBuffer());
        assertThat(new ResponseHeaderData(reader, headerVersion).correlationId())
                .isEqualTo(correlationId);
        response.read(reader, version);
        assertThat(reader.remaining()).isZero();
        sent.release();
    }
}
