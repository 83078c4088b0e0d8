package io.ottla.protocol.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.fetch.SliceRecords;
import io.ottla.storage.LogSlice;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backpressure, memory budgets and failed allocations. */
class ConnectionMemoryTest extends ConnectionFixture {
    @Test
    void stopsReadingWhileTooManyRequestsAreUnanswered() {
        for (int i = 0; i < 2 * MAX_IN_FLIGHT; i++) {
            send(new MetadataRequestData(), 12, i);
        }
        assertThat(metadata.asked).hasSize(MAX_IN_FLIGHT);
        assertThat(channel.config().isAutoRead()).isFalse();

        metadata.asked(0).reply().complete(new MetadataResponseData());
        channel.runPendingTasks();
        assertThat(metadata.asked).hasSize(MAX_IN_FLIGHT + 1);

        for (int i = 1; i < 2 * MAX_IN_FLIGHT; i++) {
            metadata.asked(i).reply().complete(new MetadataResponseData());
            channel.runPendingTasks();
        }
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void stopsReadingOnceUnansweredRequestsReachTheirBytes(int beyond) {
        int bytes = Sizes.constant("net.Connection", "MIN_BYTES_IN_FLIGHT") + beyond;
        send(produceOf(bytes - Frames.request(produceOf(0), 7, 1).remaining()), 7, 1);
        send(produceOf(0), 7, 2);
        assertThat(produce.count()).isEqualTo(beyond < 0 ? 2 : 1);
        assertThat(channel.config().isAutoRead()).isFalse();

        produce.asked(0).reply().complete(new ProduceResponseData());
        channel.runPendingTasks();

        assertThat(produce.count()).isEqualTo(2);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    private static ProduceRequestData produceOf(int recordBytes) {
        var topic = new ProduceRequestData.TopicProduceData().setName("orders");
        topic.partitionData()
                .add(new ProduceRequestData.PartitionProduceData()
                        .setRecords(MemoryRecords.readableRecords(ByteBuffer.allocate(recordBytes))));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1);
        request.topicData().add(topic);
        return request;
    }

    @Test
    void servesSmallRequestsButNoProduceWhileProduceMemoryIsExhausted() {
        memory.hold(2 * MAX_QUEUED_BYTES);
        send(new MetadataRequestData(), 12, 1);
        send(new MetadataRequestData(), 12, 2);
        send(new ProduceRequestData().setAcks((short) 1), 9, 3);
        assertThat(metadata.count()).isEqualTo(2);
        assertThat(produce.count()).isZero();
        assertThat(channel.config().isAutoRead()).isFalse();

        memory.release(2 * MAX_QUEUED_BYTES);
        channel.runPendingTasks();

        assertThat(produce.count()).isEqualTo(1);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void readsAnotherNodesRequestsHoweverMuchMemoryTheClientsHold() {
        metadata.onHandle = context -> context.connection().servesCluster();

        send(new MetadataRequestData(), 12, 1);
        budgets.control().hold(MAX_QUEUED_BYTES);
        send(new MetadataRequestData(), 12, 2);

        assertThat(metadata.asked).hasSize(2);
        budgets.control().release(MAX_QUEUED_BYTES);
    }

    @Test
    void keepsARequestsMemoryWhileAHandlerRetainsIt() {
        send(new ProduceRequestData().setAcks((short) 1), 9, 1);
        assertThat(memory.heldBytes()).isZero();

        TestHandler retaining = produce;
        retaining.onHandle = context -> context.buffer().retain();
        send(new ProduceRequestData().setAcks((short) 1), 9, 2);
        assertThat(memory.heldBytes()).isPositive();

        retaining.asked(1).context().buffer().release();
        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void servesAcksZeroOfADisconnectedClientOnceThereIsMemory() {
        memory.hold(MAX_QUEUED_BYTES);
        send(new ProduceRequestData().setAcks((short) 0), 9, 1);
        channel.close();
        channel.runPendingTasks();
        assertThat(connection.isOpen()).isFalse();
        assertThat(produce.count()).isZero();

        memory.release(MAX_QUEUED_BYTES);
        channel.runPendingTasks();

        assertThat(produce.count()).isEqualTo(1);
    }

    /** The answers behind it would be taken for it. */
    @Test
    void closesWhenThereIsNoMemoryForAResponse() {
        send(new MetadataRequestData(), 12, 1);
        send(new MetadataRequestData(), 12, 2);
        channel.config().setAllocator(new Exhausted());

        metadata.asked(0).reply().complete(new MetadataResponseData());
        metadata.asked(1).reply().complete(new MetadataResponseData());
        channel.runPendingTasks();

        assertThat(channel.outboundMessages()).isEmpty();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void closesWhenAHeldRequestRunsOutOfMemory() {
        fetch.onHandle = context -> runOutOfMemory();
        send(new ProduceRequestData().setAcks((short) 0), 9, 1);
        send(new FetchRequestData(), 12, 2);

        produce.asked(0).reply().complete(new ProduceResponseData());
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void closesWhenResumedReadingRunsOutOfMemory() {
        produce.onHandle = context -> runOutOfMemory();
        memory.hold(MAX_QUEUED_BYTES);
        send(new ProduceRequestData().setAcks((short) 1), 9, 1);

        memory.release(MAX_QUEUED_BYTES);
        channel.runPendingTasks();

        assertThat(channel.isOpen()).isFalse();
    }

    private static void runOutOfMemory() {
        throw new OutOfMemoryError("Cannot reserve direct buffer memory");
    }

    /** Has no memory once, and has it then. */
    private static final class Exhausted extends AbstractByteBufAllocator {
        private boolean failed;

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            if (!failed) {
                failed = true;
                throw new OutOfMemoryError("Cannot reserve direct buffer memory");
            }
            return newHeapBuffer(initialCapacity, maxCapacity);
        }

        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            return Unpooled.buffer(initialCapacity, maxCapacity);
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    }

    @Test
    void releasesTheSlicesOfAnAnswerThatCanNoLongerBeSent(@TempDir Path folder) {
        try (LogSlices logs = new LogSlices(folder)) {
            send(new FetchRequestData(), 12, 1);
            send(new FetchRequestData(), 12, 2);
            channel.close();
            LogSlice slice = logs.slice(100_000);

            fetch.asked(1).reply().complete(fetchResponse(slice));
            channel.runPendingTasks();

            assertThatThrownBy(slice::release).hasMessageContaining("twice");
        }
    }

    private static FetchResponseData fetchResponse(LogSlice slice) {
        FetchResponseData response = new FetchResponseData();
        FetchResponseData.FetchableTopicResponse topic = new FetchResponseData.FetchableTopicResponse();
        topic.partitions().add(new FetchResponseData.PartitionData().setRecords(new SliceRecords(slice)));
        response.responses().add(topic);
        return response;
    }
}
