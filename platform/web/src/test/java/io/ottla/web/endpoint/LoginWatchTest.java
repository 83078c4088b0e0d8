package io.ottla.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LoginWatchTest {
    private final List<String> reasons = new ArrayList<>();
    private StreamGuard.Login login = () -> CompletableFuture.completedFuture(false);
    private final LoginWatch watch = new LoginWatch(() -> login.isValid(), reasons::add);

    @Test
    void aRefusedLoginEndsTheStreamAtOnce() {
        watch.run();
        assertThat(reasons).singleElement().asString().contains("revoked");
    }

    @Test
    void aStreamSurvivesShortOverloads() {
        for (int overload = 0; overload < 3; overload++) {
            check(LoginWatch.MAX_UNDECIDED - 1, () -> CompletableFuture.failedFuture(new IllegalStateException()));
            check(1, () -> CompletableFuture.completedFuture(true));
        }
        assertThat(reasons).isEmpty();
    }

    @Test
    void checksThatThrowOrHangEndTheStreamEventually() {
        check(1, () -> {
            throw new IllegalStateException();
        });
        check(LoginWatch.MAX_UNDECIDED, CompletableFuture::new);
        assertThat(reasons).singleElement().asString().contains("could not be checked");
    }

    private void check(int times, StreamGuard.Login answer) {
        login = answer;
        for (int i = 0; i < times; i++) {
            watch.run();
        }
    }
}
