package io.ottla.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import akka.util.ByteString;
import io.ottla.web.Futures;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RecordTreesTest {
    /** Room for 10,000 values, which are 2,000 objects in a list. */
    private final RecordTrees trees = new RecordTrees(10_000L * JsonValues.VALUE_BYTES);

    @Test
    void refusesWhatDoesNotFitBesideTheOthersUntilTheyHaveEnded() {
        CompletableFuture<Integer> first = new CompletableFuture<>();
        var unused = trees.parsing(objects(1_900), () -> first);

        assertThat(status(objects(2_100))).isEqualTo(413);
        assertThat(status(objects(1_000))).isEqualTo(503);
        assertThat(status(objects(500))).isEqualTo(200);
        assertThat(status(ByteString.fromString("\"" + "{},".repeat(50_000) + "\"")))
                .isEqualTo(200);

        first.completeExceptionally(new IllegalStateException());
        assertThat(status(objects(1_900))).isEqualTo(200);
    }

    private int status(ByteString body) {
        return trees.parsing(body, () -> CompletableFuture.completedFuture(200))
                .exceptionally(refusal -> ((HttpError) Futures.unwrap(refusal)).status())
                .toCompletableFuture()
                .join();
    }

    private static ByteString objects(int count) {
        return ByteString.fromString("[" + "{},".repeat(count - 1) + "{}]");
    }
}
