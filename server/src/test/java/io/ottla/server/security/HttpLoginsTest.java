package io.ottla.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.keys.Identity;
import io.ottla.protocol.metrics.AuthenticationMetrics;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.web.access.LoginLimit;
import io.ottla.web.access.LoginResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HttpLoginsTest {
    private static final int PLACES = HttpLogins.MAX_WAITING_PER_ADDRESS;

    private final RequestMetrics metrics = new RequestMetrics();
    private final CompletableFuture<Void> delay = new CompletableFuture<>();
    private final HttpLogins logins = new HttpLogins(() -> delay, () -> delay, metrics);
    private final AtomicInteger quickChecks = new AtomicInteger();
    private final AtomicInteger checks = new AtomicInteger();
    private long requestBytes = 100;
    private volatile String stored = "right";

    @Test
    void aRightPasswordNeedsNeitherAPlaceNorTheDelayUntilItChanges() {
        assertThat(attempt("right", "one")).isCompletedWithValue(Optional.of(Identity.ofUser("alice")));
        assertThat(checks).hasValue(0);

        stored = "changed";
        CompletableFuture<Optional<Identity>> old = attempt("right", "one");
        awaitFailures(1);
        assertThat(old).isNotDone();
        delay.complete(null);
        assertThat(old.join()).isEmpty();
    }

    @Test
    void anAddressWithoutPlacesCannotTellRightFromWrong() {
        assertThat(attempt("right", "user")).isCompletedWithValue(Optional.of(Identity.ofUser("alice")));
        fill("guesser");
        int looks = quickChecks.get();

        assertThat(attempt("another", "guesser")).isCompletedExceptionally();
        assertThat(attempt("right", "guesser")).isCompletedExceptionally();
        assertThat(quickChecks).hasValue(looks);
        assertThat(checks).hasValue(PLACES);
        assertThat(logins.refusals()).isEqualTo(2);
        assertThat(attempt("right", "newcomer")).isCompletedWithValue(Optional.of(Identity.ofUser("alice")));

        delay.complete(null);
        await().until(() -> !attempt("right", "guesser").isCompletedExceptionally());
    }

    @Test
    void aUserKeepsWorkingBesideAGuesserAtItsAddress() {
        attempt("right", "proxy").join();
        fill("proxy");

        assertThat(attempt("right", "proxy")).isCompletedWithValue(Optional.of(Identity.ofUser("alice")));
    }

    @Test
    void aValidSignedTokenPassesBesideAGuesserAtItsAddressAndAnOpaqueOneDoesNot() {
        fill("proxy");

        assertThat(validToken("Bearer eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiJhIn0.c2ln"))
                .isCompletedWithValue(Optional.of(Identity.ofUser("alice")));
        assertThat(validToken("Bearer opaque")).isCompletedExceptionally();
    }

    @Test
    void failedSignInsKeepTheirPlacesAndShutOutNobodyElse() {
        for (int i = 0; i < HttpLogins.MAX_FAILED_SIGN_INS; i++) {
            logins.reserve("stranger", "stranger").release();
            logins.reserve("stranger", "stranger").fail("wrong code");
        }

        assertThatThrownBy(() -> logins.reserve("stranger", "stranger")).hasMessageContaining("at most 16 in 10 s");
        assertThat(logins.refusals()).isEqualTo(1);
        logins.reserve("stranger", "a sealed token").release();
        assertThat(attempt("right", "stranger")).isCompletedWithValue(Optional.of(Identity.ofUser("alice")));
        delay.complete(null);
        logins.reserve("stranger", "stranger").release();
    }

    private CompletableFuture<Optional<Identity>> validToken(String header) {
        return logins.check(new LoginLimit.Attempt(
                        "proxy", header, 0, () -> Optional.of(Identity.ofUser("alice")), () -> LoginResult.of("alice")))
                .toCompletableFuture();
    }

    @Test
    void manyGuessersLeaveAPlaceForAnotherAddress() {
        int guessers = 2 * HttpLogins.CROWDED / PLACES;
        for (int guess = 0; guess < guessers * PLACES; guess++) {
            var unused = attempt("wrong" + guess, "guesser" + guess % guessers);
        }

        assertThat(logins.refusals()).isEqualTo(HttpLogins.CROWDED);
        assertThat(attempt("right", "user")).isCompletedWithValue(Optional.of(Identity.ofUser("alice")));
    }

    @Test
    void largeRequestsOfOneAddressTakeHalfOfTheHeapShare() {
        requestBytes = HttpLogins.MAX_WAITING_BYTES / 4 + 1;
        assertThat(attempt("wrong", "guesser")).isNotDone();
        assertThat(attempt("wrong", "guesser")).isNotDone();

        assertThat(attempt("wrong", "guesser")).isCompletedExceptionally();
        assertThat(attempt("right", "guesser")).isCompletedExceptionally();
        assertThat(attempt("right", "user")).isCompletedWithValue(Optional.of(Identity.ofUser("alice")));
    }

    @Test
    void aCheckThatThrowsIsARefusalAndFreesItsPlace() {
        delay.complete(null);
        for (int i = 0; i <= PLACES; i++) {
            LoginLimit.Attempt broken = new LoginLimit.Attempt("one", "token" + i, 0, Optional::empty, () -> {
                throw new IllegalStateException("broken");
            });
            assertThat(logins.check(broken).toCompletableFuture().join()).isEmpty();
        }
    }

    /** Each password is sent twice, and checked once. */
    private void fill(String address) {
        for (int guess = 0; guess < 2 * PLACES; guess++) {
            assertThat(attempt("wrong" + guess / 2, address)).isNotDone();
        }
        awaitFailures(PLACES);
    }

    private void awaitFailures(long count) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> metrics.authentication(HttpLogins.LISTENER)
                                .total(AuthenticationMetrics.Outcome.FAILED_AUTHENTICATION)
                        == count);
    }

    private CompletableFuture<Optional<Identity>> attempt(String password, String address) {
        return logins.check(new LoginLimit.Attempt(
                        address,
                        password,
                        requestBytes,
                        () -> verdict(password, quickChecks).user(),
                        () -> verdict(password, checks)))
                .toCompletableFuture();
    }

    private LoginResult verdict(String password, AtomicInteger count) {
        count.incrementAndGet();
        return password.equals(stored) ? LoginResult.of("alice") : LoginResult.refused("wrong password");
    }
}
