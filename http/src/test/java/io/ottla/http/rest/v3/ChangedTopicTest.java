package io.ottla.http.rest.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

class ChangedTopicTest {
    @Test
    void retriesWhileTheTopicIsUnknownOrHasItsOldSize() {
        var answers = List.of(
                        CompletableFuture.<TopicDescription>failedFuture(new UnknownTopicOrPartitionException()),
                        described(1),
                        described(3))
                .iterator();

        TopicDescription topic =
                ChangedTopic.await(answers::next, 3).toCompletableFuture().join();

        assertThat(topic.partitions()).hasSize(3);
    }

    @Test
    void doesNotRetryOtherFailures() {
        var denied = CompletableFuture.<TopicDescription>failedFuture(new TopicAuthorizationException("orders"));

        assertThat(ChangedTopic.await(() -> denied, 1)).isCompletedExceptionally();
    }

    private static CompletableFuture<TopicDescription> described(int partitions) {
        var partition = new TopicPartitionInfo(0, null, List.of(), List.of());
        return CompletableFuture.completedFuture(
                new TopicDescription("orders", false, Collections.nCopies(partitions, partition)));
    }
}
