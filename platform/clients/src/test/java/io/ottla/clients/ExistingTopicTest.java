package io.ottla.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

class ExistingTopicTest {
    @Test
    void retriesWhileTheTopicIsUnknownOrHasItsOldSize() {
        var answers = List.of(
                        CompletableFuture.<TopicDescription>failedFuture(new UnknownTopicOrPartitionException()),
                        described(1),
                        described(3))
                .iterator();

        TopicDescription topic =
                ExistingTopic.describe(answers::next, 3).toCompletableFuture().join();

        assertThat(topic.partitions()).hasSize(3);
    }

    @Test
    void doesNotRetryOtherFailures() {
        var denied = CompletableFuture.<TopicDescription>failedFuture(new TopicAuthorizationException("orders"));

        assertThat(ExistingTopic.describe(() -> denied, 1)).isCompletedExceptionally();
    }

    @Test
    void failsWithTheLastErrorWhenTheTopicStaysUnknown() {
        var unknown = CompletableFuture.failedFuture(new UnknownTopicOrPartitionException("orders"));

        var result = ExistingTopic.retry(() -> unknown, found -> true, Duration.ofMillis(120));

        assertThatThrownBy(() -> KafkaResults.result(result.toCompletableFuture()))
                .isInstanceOf(UnknownTopicOrPartitionException.class)
                .hasMessage("orders");
    }

    private static CompletableFuture<TopicDescription> described(int partitions) {
        var partition = new TopicPartitionInfo(0, null, List.of(), List.of());
        return CompletableFuture.completedFuture(
                new TopicDescription("orders", false, Collections.nCopies(partitions, partition)));
    }
}
