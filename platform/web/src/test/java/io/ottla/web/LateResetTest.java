package io.ottla.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LateResetTest {
    @ParameterizedTest
    @CsvSource({"true, RESET", "false, SENT"})
    void theOutcomeWaitsUntilAkkaHasReportedHowAClientLeft(boolean byReset, Delivery.State expected) {
        AtomicBoolean gone = new AtomicBoolean();
        Delivery delivery = new Delivery(gone::get);
        delivery.sent();
        assertThat(delivery.outcome()).isCompletedWithValue(Delivery.State.SENT);

        gone.set(true);
        CompletableFuture<Delivery.State> outcome = delivery.outcome().toCompletableFuture();
        if (byReset) {
            delivery.connectionReset();
        }
        delivery.settle();

        assertThat(outcome).isCompletedWithValue(expected);
    }
}
