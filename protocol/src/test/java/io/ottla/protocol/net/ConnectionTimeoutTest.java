package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.ottla.protocol.net.memory.ReservationQueue;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.Test;

/** Idle and slow clients. */
class ConnectionTimeoutTest extends ConnectionFixture {
    @Test
    void closesWhenNothingHasMovedForTooLong() {
        connection.closeIfIdle(System.nanoTime());
        assertThat(channel.isOpen()).isTrue();

        connection.closeIfIdle(System.nanoTime() + Duration.ofMinutes(11).toNanos());
        assertThat(channel.isOpen()).isFalse();
        assertThat(metrics.idleConnectionsClosed()).isEqualTo(1);
    }

    /** It would ask again, and be cut off again. */
    @Test
    void staysOpenAsLongAsASlowClientTakesAnything() {
        channel.takes = 1;
        send(new MetadataRequestData(), 12, 1);
        metadata.asked(0).reply().complete(new MetadataResponseData().setClusterId("a long answer"));
        channel.runPendingTasks();
        long later = System.nanoTime();
        for (int i = 0; i < 5; i++) {
            later += Duration.ofMinutes(11).toNanos();
            channel.flush();
            connection.closeIfIdle(later);
            assertThat(channel.isOpen()).isTrue();
        }

        connection.closeIfIdle(later + Duration.ofMinutes(11).toNanos());

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void closesAClientBelowTheMinimumRateOnlyWhileOthersWaitForMemory() {
        channel.writeInbound(Unpooled.buffer().writeInt(2_000_000).writeZero(70_000));
        long start = System.nanoTime();
        connection.closeIfIdle(start);
        connection.closeIfIdle(start + TimeUnit.SECONDS.toNanos(3));
        assertThat(channel.isOpen()).isTrue();

        AtomicBoolean granted = new AtomicBoolean();
        ReservationQueue.Entry other = memory.enqueue(1, () -> granted.set(true));
        channel.writeInbound(Unpooled.buffer().writeZero(300_000));
        connection.closeIfIdle(start + TimeUnit.SECONDS.toNanos(6));
        channel.writeInbound(Unpooled.buffer().writeZero(1_000));
        connection.closeIfIdle(start + TimeUnit.SECONDS.toNanos(8));
        assertThat(channel.isOpen()).isTrue();

        connection.closeIfIdle(start + TimeUnit.SECONDS.toNanos(9));

        assertThat(channel.isOpen()).isFalse();
        assertThat(granted).isTrue();
        memory.cancel(other);
    }

    @Test
    void closesAClientThatReadsNothingOnlyWhenOthersNeedTheMemory() {
        channel.takes = 0;
        send(new MetadataRequestData(), 12, 1);
        metadata.asked(0).reply().complete(new MetadataResponseData());
        channel.runPendingTasks();
        long now = System.nanoTime();
        connection.closeIfIdle(now);
        long later = now + Duration.ofSeconds(40).toNanos();
        connection.closeIfIdle(later);
        assertThat(channel.isOpen()).isTrue();

        responseMemory.hold(MAX_QUEUED_BYTES);
        connection.closeIfIdle(later);

        assertThat(channel.isOpen()).isFalse();
        responseMemory.release(MAX_QUEUED_BYTES);
    }
}
