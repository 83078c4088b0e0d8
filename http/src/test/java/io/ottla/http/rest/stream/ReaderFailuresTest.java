package io.ottla.http.rest.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.LonePeer;
import io.ottla.http.rest.settings.RestSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.junit.jupiter.api.Test;

class ReaderFailuresTest {
    @Test
    void aWakeUpDuringAnOffsetResetIsNoFailure() {
        MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
        consumer.setOffsetsException(new WakeupException());
        assertThat(OutOfRange.goOn(consumer, new OffsetOutOfRangeException(Map.of(new TopicPartition("t", 0), 1L))))
                .isEmpty();
    }

    @Test
    void noStreamIsLeftWaitingWhenAllReadersFail() {
        try (ReaderPool pool =
                new ReaderPool(RestSettings.of(ClusterClients.anonymous("not an address"), new LonePeer()))) {
            List<Feed> feeds = Stream.generate(() -> new Feed(pool, List.of(), Optional.empty()))
                    .limit(ReaderPool.MAX_CATCH_UP + 2)
                    .toList();
            feeds.forEach(pool::feed);
            await().until(() -> feeds.stream().allMatch(Feed::isExhausted));
            assertThat(feeds)
                    .as("no client takes this for the end of the topic")
                    .allMatch(feed -> feed.failure().isPresent());
        }
    }
}
