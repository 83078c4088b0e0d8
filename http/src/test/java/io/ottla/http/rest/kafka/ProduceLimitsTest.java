package io.ottla.http.rest.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.clients.ClusterClients;
import io.ottla.http.rest.LonePeer;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.web.HttpLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ProduceLimitsTest {
    @Test
    void aStalledTopicDelaysOnlyItsOwnRecords() {
        List<Runnable> later = new ArrayList<>();
        var quotas = new TopicQuotas(10, Duration.ofHours(1), later::add).of("alice");
        CompletableFuture<String> stalled = new CompletableFuture<>();
        quotas.start("stalled", 10, () -> stalled);

        var queued = quotas.start("stalled", 1, CompletableFuture::new);
        assertThat(queued).isNotDone();
        assertThat(quotas.start("healthy", 100, CompletableFuture::new)).isDone();

        stalled.completeExceptionally(new IOException());
        later.forEach(Runnable::run);
        assertThat(queued).isDone();
    }

    @Test
    @Timeout(60)
    void aTaskThatWaitsTooLongFailsAndIsNeverSent() {
        List<Runnable> later = new ArrayList<>();
        var quotas = new TopicQuotas(10, Duration.ofMillis(1), later::add).of("alice");
        CompletableFuture<String> stalled = new CompletableFuture<>();
        quotas.start("t", 10, () -> stalled);

        var expired = quotas.start("t", 1, () -> stalled).thenCompose(result -> result);
        assertThatThrownBy(() -> expired.toCompletableFuture().get()).hasCauseInstanceOf(TimeoutException.class);
        stalled.complete("acknowledged");
        assertThat(later).isEmpty();
    }

    @Test
    void waitingBytesAreBounded() {
        var quotas = new TopicQuotas(10, Duration.ofHours(1), Runnable::run).of("alice");
        CompletableFuture<String> stalled = new CompletableFuture<>();
        quotas.start("t", 10, () -> stalled);
        var queued = quotas.start("t", 10L * TopicQuotas.WAITING_QUOTAS_PER_TOPIC, () -> stalled);
        var refused = quotas.start("t", 1, () -> stalled).thenCompose(result -> result);
        assertThat(queued).isNotDone();
        assertThat(refused).isCompletedExceptionally();
    }

    @Test
    void nothingIsSentAfterTheDeadline() {
        assertThat(new SendDeadline(System.nanoTime() - 1).send(() -> CompletableFuture.completedFuture("sent")))
                .isCompletedExceptionally();
    }

    @Test
    void theProducerGivesUpBeforeTheRequestTimesOut() {
        Duration block = RestSettings.of(ClusterClients.anonymous("unused:1"), new LonePeer())
                .maxBlock();
        assertThat(SendDeadline.TIME.plus(block).plusMillis(KafkaClients.DELIVERY_TIMEOUT_MS))
                .isLessThan(HttpLimits.defaults().request());
    }

    @Test
    void aUserWhoFillsTheLimitOfTheNodeLeavesAReserve() {
        TopicQuotas quotas = new TopicQuotas(10, Duration.ofHours(1), Runnable::run);
        CompletableFuture<String> stalled = new CompletableFuture<>();
        CompletableFuture<String> sent = CompletableFuture.completedFuture("sent");
        var alice = quotas.of("alice");

        quotas.of("bob").start("t", 10, () -> stalled);
        var beside = alice.start("t", 1, () -> sent).thenCompose(result -> result);
        assertThat(beside).isCompleted();

        quotas.of("carol").start("t", 10L * TopicQuotas.SENDING_QUOTAS_IN_ALL, () -> stalled);
        var refused = quotas.of("carol").start("u", 1, () -> sent).thenCompose(result -> result);
        assertThat(refused).isCompletedExceptionally();
        assertThat(alice.start("t", 1, () -> sent).thenCompose(result -> result))
                .isCompleted();
        assertThat(alice.start("t", 100, () -> sent).thenCompose(result -> result))
                .isCompletedExceptionally();

        stalled.complete("acknowledged");
        var later = alice.start("t", 100, () -> sent).thenCompose(result -> result);
        assertThat(later).isCompleted();
    }
}
