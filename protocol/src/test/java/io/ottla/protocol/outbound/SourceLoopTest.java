package io.ottla.protocol.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import io.ottla.protocol.mirror.SourceNetwork;
import io.ottla.protocol.outbound.connection.FrameBuffers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A source connection against peers that are flows in this process. */
class SourceLoopTest {
    private final ActorTestKit kit = ActorTestKit.create();
    private final AtomicLong nowMs = new AtomicLong();
    private final FrameBuffers buffers = new FrameBuffers(1 << 20, 1 << 20);
    private final SourceLoop loop = new SourceLoop("test", buffers, 30_000, nowMs::get, () -> {});

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void holdsAResponseUntilItIsReleased() throws Exception {
        SourceNetwork.Response response = call(10, 1).get(1, TimeUnit.MINUTES);
        assertThat(buffers.usedBytes()).isPositive();

        response.release().run();

        await().atMost(Duration.ofMinutes(1)).until(() -> buffers.usedBytes() == 0);
    }

    @ParameterizedTest
    @CsvSource({"2000000000, 1, exceed the limit", "10, 7, no Kafka protocol", "500, 1, no response for 10000 ms"})
    void failsOnAnOversizedForeignOrUnfinishedResponse(int length, int correlationId, String reason) {
        CompletableFuture<SourceNetwork.Response> response = call(length, correlationId);

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            nowMs.addAndGet(buffers.usedBytes() > 0 ? 11_000 : 0);
            return response.isDone();
        });

        assertThatThrownBy(response::join).hasMessageContaining(reason);
        assertThat(buffers.usedBytes()).isZero();
    }

    /** The peer sends this header and the six bytes of an empty ApiVersions response. */
    private CompletableFuture<SourceNetwork.Response> call(int length, int correlationId) {
        ByteString bytes = ByteString.fromArray(
                ByteBuffer.allocate(14).putInt(length).putInt(correlationId).array());
        Flow.of(ByteString.class)
                .map(request -> bytes)
                .join(Flow.fromGraph(loop))
                .run(kit.system());
        return loop.call(new ApiVersionsRequestData(), (short) 0).toCompletableFuture();
    }
}
