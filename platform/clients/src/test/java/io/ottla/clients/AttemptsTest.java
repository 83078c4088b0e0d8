package io.ottla.clients;

import static io.ottla.clients.KafkaResults.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

class AttemptsTest {
    private final List<Integer> timeouts = new ArrayList<>();
    /** The result of an attempt is its number. */
    private final Attempts<Integer> attempts = new Attempts<>(2, 500, timeoutMs -> {
        timeouts.add(timeoutMs);
        return timeouts.size();
    });

    private CompletableFuture<Integer> answeredFrom(int first) {
        return attempts.of(number -> number < first
                ? CompletableFuture.failedFuture(new TimeoutException())
                : CompletableFuture.completedFuture(number));
    }

    @Test
    void partsShareTheAttemptsThatTheyNeed() {
        assertThat(List.of(answeredFrom(2), answeredFrom(1), answeredFrom(2)))
                .map(KafkaResults::result)
                .containsExactly(2, 1, 2);
        assertThat(timeouts).containsExactly(500, 500);
    }

    @Test
    void theLastAttemptHasTheClientsTimeOut() {
        assertThatThrownBy(() -> result(answeredFrom(4))).isInstanceOf(TimeoutException.class);
        assertThat(timeouts).containsExactly(500, 500, null);
    }

    @Test
    void aRefusalIsNotRepeated() {
        var refused = attempts.of(number -> CompletableFuture.failedFuture(new TopicAuthorizationException("no")));

        assertThatThrownBy(() -> result(refused)).isInstanceOf(TopicAuthorizationException.class);
        assertThat(timeouts).hasSize(1);
    }
}
