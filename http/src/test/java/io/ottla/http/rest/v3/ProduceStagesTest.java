package io.ottla.http.rest.v3;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.stream.javadsl.Source;
import akka.stream.scaladsl.Framing.FramingException;
import akka.util.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ProduceStagesTest {
    private static final ActorSystem SYSTEM = ActorSystem.create("produce-stages");
    private static final int MAX_BYTES = 30;
    private static final String REFUSED = "refused";

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    @Test
    void findsObjectsWhereverChunksEnd() throws Exception {
        String nested = "{\"a\":{\"b\":\"x}\\\"{\\\\\"},\"\":[]}";
        assertSplit("[" + nested + ",\r\n\t {}]{}\n", nested, "{}", "{}");
    }

    @Test
    void emitsTheObjectsBeforeMalformedInput() throws Exception {
        assertSplit("{}{} x {}", "{}", "{}", REFUSED);
        assertSplit("{}{\"a\":\"}", "{}", REFUSED);
    }

    @Test
    void limitsAnObjectThatSpansChunks() throws Exception {
        String largest = "{" + " ".repeat(MAX_BYTES - 2) + "}";
        assertSplit(largest + largest + "{ " + largest.substring(1), largest, largest, REFUSED);
    }

    @Test
    void aLineWaitsOnlyForEarlierLines() throws Exception {
        CompletableFuture<ByteString> slow = new CompletableFuture<>();
        SinkQueueWithCancel<String> lines = Source.from(List.of(ready("a"), slow, ready("c")))
                .via(new OrderedLines(3))
                .map(ByteString::utf8String)
                .runWith(Sink.<String>queue(), SYSTEM);

        assertThat(lines.pull().toCompletableFuture().get()).contains("a");
        slow.complete(ByteString.fromString("b"));
        assertThat(lines.pull().toCompletableFuture().get()).contains("bc");
        assertThat(lines.pull().toCompletableFuture().get()).isEmpty();
    }

    @Test
    void limitsThePendingLines() throws Exception {
        ByteString first = Source.range(1, 100)
                .map(number -> ready(number.toString()))
                .via(new OrderedLines(3))
                .runWith(Sink.<ByteString>head(), SYSTEM)
                .toCompletableFuture()
                .get();

        assertThat(first.utf8String()).isEqualTo("123");
    }

    private static CompletableFuture<ByteString> ready(String line) {
        return CompletableFuture.completedFuture(ByteString.fromString(line));
    }

    private static void assertSplit(String input, String... expected) throws Exception {
        for (int size = 1; size <= input.length(); size++) {
            List<ByteString> chunks = new ArrayList<>();
            for (int from = 0; from < input.length(); from += size) {
                chunks.add(ByteString.fromString(input.substring(from, Math.min(input.length(), from + size))));
            }
            List<String> objects = Source.from(chunks)
                    .via(new JsonObjects(MAX_BYTES, (bytes, refuse) -> {}))
                    .map(ByteString::utf8String)
                    .recover(FramingException.class, () -> REFUSED)
                    .runWith(Sink.<String>seq(), SYSTEM)
                    .toCompletableFuture()
                    .get();
            assertThat(objects).as("chunks of %d bytes", size).containsExactly(expected);
        }
    }
}
