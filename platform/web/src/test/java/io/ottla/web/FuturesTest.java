package io.ottla.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class FuturesTest {
    @Test
    void removesTheWrappersOfFuturesAndNoOtherException() {
        Throwable failure = new IllegalStateException(new IOException());
        Throwable empty = new CompletionException("no cause", null);

        assertThat(Futures.unwrap(new CompletionException(new ExecutionException(failure))))
                .isSameAs(failure);
        assertThat(Futures.unwrap(empty)).isSameAs(empty);
    }
}
