package io.ottla.http.rest.stream.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.LonePeer;
import io.ottla.http.rest.settings.RestSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ReaderFailuresTest {
    @Test
    void noStreamIsLeftWaitingWhenAllReadersFail() {
        try (ReaderPool pool =
                new ReaderPool(RestSettings.of(ClusterClients.anonymous("not an address"), new LonePeer()))) {
            List<Feed> feeds = Stream.generate(() -> new Feed(
                            pool,
                            "User:a",
                            List.of(),
                            new Selection(
                                    "orders",
                                    Uuid.ONE_UUID,
                                    IsolationLevel.READ_COMMITTED,
                                    Optional.empty(),
                                    Selection.Extent.BOUNDED)))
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
