package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.junit.jupiter.api.Test;

/** Draining, disconnects and requests that close the connection. */
class ConnectionCloseTest extends ConnectionFixture {
    @Test
    void closesAfterWhatIsAnsweredWhenAHandlerWantsIt() {
        send(new MetadataRequestData(), 12, 1);
        metadata.asked(0).reply().complete(new MetadataResponseData());

        connection.closeAfterReplies();
        channel.runPendingTasks();

        receiveMetadata(1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void drainsByAnsweringWhatIsUnderWay() {
        send(new MetadataRequestData(), 12, 1);

        connection.drain();
        send(new MetadataRequestData(), 12, 2);
        assertThat(channel.isOpen()).isTrue();

        metadata.asked(0).reply().complete(new MetadataResponseData());
        receiveMetadata(1);
        assertThat(channel.isOpen()).isFalse();
        assertThat(metadata.asked).hasSize(1);
    }

    @Test
    void aClientThatIsSentElsewhereLosesItsConnection() {
        await().pollInSameThread().until(() -> {
            connection.sendElsewhere();
            channel.runPendingTasks();
            return !channel.isOpen();
        });

        assertThat(metrics.badRequests()).isZero();
    }

    @Test
    void servesOnlyAcksZeroOfWhatWasUnreadAtADisconnect() {
        for (int i = 0; i < 3 * MAX_IN_FLIGHT; i++) {
            send(new ProduceRequestData().setAcks((short) 0), 9, 2 * i);
            send(new FetchRequestData(), 12, 2 * i + 1);
        }
        assertThat(produce.count()).isEqualTo(1);

        channel.close();
        channel.runPendingTasks();

        assertThat(produce.count()).isEqualTo(3 * MAX_IN_FLIGHT);
        assertThat(fetch.count()).isZero();
    }

    @Test
    void closesOnGarbage() {
        channel.writeInbound(Unpooled.buffer().writeInt(-5));
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
        assertThat(metrics.badRequests()).isEqualTo(1);
    }

    @Test
    void closesOnAnUnsupportedVersionAfterAnsweringWhatCameBefore() {
        send(new MetadataRequestData(), 12, 1);
        metadata.asked(0).reply().complete(new MetadataResponseData());
        ByteBuffer unsupported = Frames.request(new MetadataRequestData(), 12, 2);
        unsupported.putShort(2, (short) 55);

        channel.writeInbound(Frames.framed(unsupported));

        receiveMetadata(1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void callsTimersOffWhenItCloses() {
        AtomicBoolean ran = new AtomicBoolean();
        connection.schedule(() -> ran.set(true), 1000);

        channel.close();
        channel.advanceTimeBy(2, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();

        assertThat(ran).isFalse();
    }
}
