package io.ottla.http.rest.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.http.javadsl.model.ws.Message;
import akka.stream.Attributes;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.ottla.limits.heap.ReadMemory;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnsentChunksTest {
    private static final ActorSystem<Void> SYSTEM = ActorSystem.create(Behaviors.empty(), "unsent-chunks");

    /** Its characters have one to four bytes, so most pieces would end within one. */
    private static final String TEXT = "aä€😀".repeat(300_000);

    private final ReadMemory memory = new ReadMemory(1 << 20);
    private final UnsentChunks unsent = new UnsentChunks(memory.account("alice"));
    private final Source<ByteString, ?> chunks =
            Source.single(ByteString.fromString(TEXT)).map(unsent::rendered).concat(Source.never());

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    @Test
    void countsAChunkUntilItsLastPieceIsTaken() {
        SinkQueueWithCancel<ByteString> pieces = queue(chunks.via(unsent.pieces()));
        StringBuilder received = new StringBuilder(next(pieces).utf8String());
        assertThat(memory.isExhaustedFor("alice")).isTrue();

        while (received.length() < TEXT.length()) {
            ByteString piece = next(pieces);
            assertThat(piece.asByteBuffer().capacity()).isLessThanOrEqualTo(UnsentChunks.PIECE_BYTES);
            received.append(piece.utf8String());
        }

        assertThat(received.toString().equals(TEXT)).isTrue();
        assertThat(memory.isExhaustedFor("alice")).isFalse();
        pieces.cancel();
    }

    @Test
    void countsAMessageUntilItIsRead() {
        SinkQueueWithCancel<Message> messages = queue(chunks.take(1).via(unsent.messages()));
        Message message = next(messages);
        CompletionStage<Optional<Message>> end = messages.pull();
        assertThat(memory.isExhaustedFor("alice")).isTrue();

        CompletionStage<String> text = message.asTextMessage().getStreamedText().runFold("", String::concat, SYSTEM);

        assertThat(text.toCompletableFuture().join().equals(TEXT)).isTrue();
        assertThat(end.toCompletableFuture().join()).isEmpty();
        assertThat(memory.isExhaustedFor("alice")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void releasesWhatAClientLeavesUnread(boolean onWebSocket) {
        SinkQueueWithCancel<?> client =
                onWebSocket ? queue(chunks.via(unsent.messages())) : queue(chunks.via(unsent.pieces()));
        next(client);
        assertThat(memory.isExhaustedFor("alice")).isTrue();

        client.cancel();

        await().until(() -> !memory.isExhaustedFor("alice"));
    }

    private static <T> SinkQueueWithCancel<T> queue(Source<T, ?> source) {
        return source.runWith(Sink.<T>queue().addAttributes(Attributes.inputBuffer(1, 1)), SYSTEM);
    }

    private static <T> T next(SinkQueueWithCancel<T> queue) {
        return queue.pull().toCompletableFuture().join().orElseThrow();
    }
}
