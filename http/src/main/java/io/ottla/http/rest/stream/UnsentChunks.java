package io.ottla.http.rest.stream;

import akka.NotUsed;
import akka.http.javadsl.model.ws.Message;
import akka.http.javadsl.model.ws.TextMessage;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.limits.records.RecordLimit;
import io.ottla.web.AkkaStages;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;

/**
 * Counts the large chunks of one stream in the node's {@link ReadMemory}, from their rendering until they are sent (safety rule X1).
 * Akka's stages ask for the next records early, so the source of the records cannot tell that time. A large chunk leaves as small
 * copies, because a slice in Akka's buffers would keep the whole chunk on the heap. Thread-safe.
 */
final class UnsentChunks {
    static final int PIECE_BYTES = RecordLimit.LARGE_BYTES;

    /** A chunk of small records is a little larger than a piece, and does not count. */
    private static final int LARGE_BYTES = 2 * PIECE_BYTES;

    private final ReadMemory.Account memory;
    private long bytes;
    private boolean released;

    UnsentChunks(ReadMemory.Account memory) {
        this.memory = memory;
    }

    /** Counts a chunk that has just been rendered, and returns it. */
    ByteString rendered(ByteString chunk) {
        if (chunk.size() > LARGE_BYTES) {
            count(chunk.size());
        }
        return chunk;
    }

    /** Cuts the rendered chunks of a response into pieces. A chunk counts until its last piece is taken. */
    Flow<ByteString, ByteString, NotUsed> pieces() {
        return Flow.<ByteString>create().flatMapConcat(this::piecesOf).via(whenEnded(this::release));
    }

    /** Makes each rendered chunk of UTF-8 one message of a WebSocket. */
    Flow<ByteString, Message, NotUsed> messages() {
        return Flow.<ByteString>create().flatMapConcat(this::messageOf).via(whenEnded(this::release));
    }

    /** Akka's {@code mapConcat} would take all pieces at once. */
    private Source<ByteString, NotUsed> piecesOf(ByteString chunk) {
        if (chunk.size() <= LARGE_BYTES) {
            return Source.single(chunk);
        }
        Pieces pieces = new Pieces(chunk);
        return Source.fromIterator(() -> pieces);
    }

    /** The source of a large message ends when the message is sent, so that the stream does not end before. */
    private Source<Message, NotUsed> messageOf(ByteString chunk) {
        if (chunk.size() <= LARGE_BYTES) {
            return Source.single(TextMessage.create(chunk.utf8String()));
        }
        CompletableFuture<List<Message>> sent = new CompletableFuture<>();
        Source<String, NotUsed> text =
                piecesOf(chunk).map(ByteString::utf8String).via(whenEnded(() -> sent.complete(List.of())));
        return Source.<Message>single(TextMessage.create(text))
                .concat(Source.completionStage(sent).mapConcat(nothing -> nothing));
    }

    private static <T> Flow<T, T, NotUsed> whenEnded(Runnable action) {
        return Flow.<T>create().watchTermination((value, ended) -> {
            AkkaStages.inPlace(ended).whenComplete((done, failure) -> action.run());
            return value;
        });
    }

    private synchronized void release() {
        released = true;
        memory.close();
    }

    private synchronized void count(long more) {
        bytes += more;
        if (!released) {
            // The array of a chunk has grown by doubling.
            memory.set(2 * bytes);
        }
    }

    /** Each piece ends with a whole character. */
    private final class Pieces implements Iterator<ByteString> {
        private final int chunkBytes;
        private ByteString rest;

        Pieces(ByteString chunk) {
            this.chunkBytes = chunk.size();
            this.rest = chunk;
        }

        @Override
        public boolean hasNext() {
            return rest.nonEmpty();
        }

        @Override
        public ByteString next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            int end = Math.min(PIECE_BYTES, rest.size());
            while (end < rest.size() && continuesCharacter(rest.apply(end))) {
                end--;
            }
            ByteString piece = ByteString.fromArrayUnsafe(rest.take(end).toArray());
            if (end < rest.size()) {
                rest = rest.drop(end);
            } else {
                rest = ByteString.emptyByteString();
                count(-chunkBytes);
            }
            return piece;
        }
    }

    private static boolean continuesCharacter(byte next) {
        return (next & 0xC0) == 0x80;
    }
}
