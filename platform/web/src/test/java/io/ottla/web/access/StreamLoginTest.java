package io.ottla.web.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StreamLoginTest {
    private CompletableFuture<Boolean> answer = CompletableFuture.completedFuture(true);

    @Test
    void anUnexpiredJwtIsAuthenticatedPeriodicallyUntilThereIsAnAnswer() {
        StreamLogin login = new StreamLogin(() -> true, () -> answer);
        expectValid(login, StreamLogin.CHECKS_PER_AUTHENTICATION);
        answer = new CompletableFuture<>();
        expectValid(login, StreamLogin.CHECKS_PER_AUTHENTICATION - 1);
        assertThat(login.isValid().toCompletableFuture().isDone()).isFalse();
        answer = CompletableFuture.completedFuture(false);
        assertThat(login.isValid().toCompletableFuture().join()).isFalse();
    }

    private static void expectValid(StreamLogin login, int checks) {
        for (int i = 0; i < checks; i++) {
            assertThat(login.isValid().toCompletableFuture().getNow(false)).isTrue();
        }
    }
}
