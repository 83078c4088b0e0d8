package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.protocol.sasl.Login;
import io.ottla.protocol.sasl.LoginFailure;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HttpPasswordsTest {
    private final AtomicInteger derivations = new AtomicInteger();
    private volatile String stored = "first";
    private final HttpPasswords passwords = withFailureDelay(0);

    private HttpPasswords withFailureDelay(long delayMs) {
        return new HttpPasswords(
                (user, password, peer) -> {
                    derivations.incrementAndGet();
                    if (!password.equals(stored)) {
                        throw new LoginFailure("wrong password");
                    }
                    return Login.of(HttpUsers.principal(user));
                },
                user -> stored,
                delayMs);
    }

    @Test
    void aCorrectPasswordIsCachedUntilItChanges() {
        assertThat(accepts("first")).isTrue();
        assertThat(accepts("first")).isTrue();
        assertThat(derivations).hasValue(1);
        assertThat(accepts("second")).isFalse();
        stored = "second";
        assertThat(accepts("first")).isFalse();
        assertThat(accepts("second")).isTrue();
    }

    @Test
    void wrongPasswordsLockOutOnlyTheirAddress() {
        HttpPasswords slow = withFailureDelay(3_600_000);
        for (int attempt = 0; attempt < 2 * HttpPasswords.MAX_WAITING_PER_ADDRESS; attempt++) {
            assertThat(slow.check("alice", "wrong" + attempt / 2, "one")).isNotDone();
        }

        assertThat(slow.check("alice", "another", "one")).isCompletedExceptionally();
        assertThat(slow.check("alice", "first", "two").toCompletableFuture().join())
                .isTrue();
        await().atMost(Duration.ofSeconds(60))
                .until(() -> derivations.get() == HttpPasswords.MAX_WAITING_PER_ADDRESS + 1);
    }

    private boolean accepts(String password) {
        return passwords.check("alice", password, "test").toCompletableFuture().join();
    }
}
