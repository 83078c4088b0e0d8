package io.ottla.protocol.net.frames;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestReaderTest {
    private static final int ELEMENTS = 20_000;

    /** Version 8 names topics, version 10 gives their ids. */
    @ParameterizedTest
    @ValueSource(shorts = {8, 10})
    void onlyPartitionsCountAsSmall(short version) {
        List<Integer> numbers = IntStream.range(0, ELEMENTS).boxed().toList();
        var groups =
                numbers.stream().map(number -> new OffsetFetchRequestGroup()).toList();
        var topics = numbers.stream().map(number -> topic()).toList();

        assertThat(bytesPerElement(oneGroup(List.of(topic().setPartitionIndexes(numbers))), version))
                .isEqualTo(RequestReader.SMALL_ELEMENT_BYTES);
        assertThat(bytesPerElement(oneGroup(topics), version)).isGreaterThan(1_024);
        assertThat(bytesPerElement(groups, version)).isGreaterThan(1_024);
    }

    private static OffsetFetchRequestTopics topic() {
        return new OffsetFetchRequestTopics().setName("t").setTopicId(Uuid.ONE_UUID);
    }

    private static List<OffsetFetchRequestGroup> oneGroup(List<OffsetFetchRequestTopics> topics) {
        return List.of(new OffsetFetchRequestGroup().setTopics(topics));
    }

    private static long bytesPerElement(List<OffsetFetchRequestGroup> groups, short version) {
        AtomicLong charged = new AtomicLong();
        var bytes = MessageUtil.toByteBufferAccessor(new OffsetFetchRequestData().setGroups(groups), version);
        RequestReader reader = new RequestReader(bytes.buffer(), RequestReader.SMALL_ELEMENT_BYTES, charged::addAndGet);
        new OffsetFetchRequestData().read(reader, version);
        reader.finish(0);
        return charged.get() / ELEMENTS;
    }
}
