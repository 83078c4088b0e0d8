package io.ottla.coordinators.delivery;

import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.delivery.state.Redrives;
import io.ottla.coordinators.delivery.state.SharePartition;
import io.ottla.coordinators.delivery.state.Stall;
import io.ottla.coordinators.share.LetterChunk;
import io.ottla.limits.conventions.Letter;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** Loads redriven records that the log has lost from their dead letters, a few at a time. Used by a share partition's actor alone. */
final class LetterCopies {
    private static final int MAX_BYTES = 256 * 1024;
    private static final int RECORD_BYTES = 500;
    private static final long RETRY_MS = 500;

    private final SharePartitionHandle handle;
    private final SharePartition partition;
    private final LetterLog log;
    private final Runnable wake;
    private final Map<Redrives.Place, Letter> loaded = new HashMap<>();
    private @Nullable Load load;
    private Optional<Stall> stall = Optional.empty();

    private record Load(Redrives.Place place, CompletableFuture<LetterChunk> chunk) {}

    /** {@code wake} is called, on any thread, when a load has ended. */
    LetterCopies(SharePartitionHandle handle, SharePartition partition, LetterLog log, Runnable wake) {
        this.handle = handle;
        this.partition = partition;
        this.log = log;
        this.wake = wake;
    }

    /** The letter of the record at this offset, if it is loaded. */
    Optional<Letter> loaded(long offset) {
        return partition.letterOf(offset).map(loaded::get).filter(letter -> letter.job() == offset);
    }

    /** Like {@link #loaded}, but loads a letter that is missing. If that is gone, the share partition is told so. */
    Optional<Letter> of(long offset) {
        Optional<Redrives.Place> place = partition.letterOf(offset);
        if (place.isEmpty() || loaded(offset).isPresent()) {
            return loaded(offset);
        }
        Load last = load;
        if (last != null && !last.chunk().isDone()) {
            return Optional.empty();
        }
        load = null;
        if (last == null || !last.place().equals(place.get())) {
            start(place.get(), 0);
        } else if (take(last) && loaded(offset).isEmpty()) {
            partition.letterIsGone(offset, Uptime.ms());
            wake.run();
        }
        return loaded(offset);
    }

    private void start(Redrives.Place place, long delayMs) {
        CompletableFuture<LetterChunk> chunk = CompletableFuture.completedFuture(place)
                .thenComposeAsync(
                        _ -> log.read(place.source(), place.offset()),
                        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run));
        load = new Load(place, chunk);
        var _ = chunk.whenComplete((_, _) -> wake.run());
    }

    private boolean take(Load done) {
        loaded.clear();
        long[] room = {MAX_BYTES};
        try {
            done.chunk().join().visit(done.place().offset(), letter -> {
                ConsumerRecord<byte[], byte[]> record = letter.record();
                if (letter.hasCopy()
                        && letter.group().equals(handle.id.group())
                        && letter.partition().equals(handle.replica.id().topicPartition())) {
                    loaded.put(new Redrives.Place(done.place().source(), record.offset()), letter);
                }
                room[0] -= RECORD_BYTES + (long) record.serializedKeySize() + record.serializedValueSize();
                return room[0] > 0;
            });
            stall = Optional.empty();
            return true;
        } catch (CompletionException | KafkaException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            stall = Optional.of(new Stall(
                    "the dead letter of a redriven job cannot be read: " + cause.getMessage(),
                    stall.map(Stall::sinceMs).orElseGet(Uptime::ms)));
            start(done.place(), RETRY_MS);
            return false;
        }
    }

    /** No letter is needed now. */
    void forget() {
        loaded.clear();
        load = null;
        stall = Optional.empty();
    }

    boolean isLoading() {
        return load != null;
    }

    Optional<Stall> stall() {
        return stall;
    }

    /** The jobs of these letters at their own offsets, each in a batch of its own. */
    static MemoryRecords jobs(List<Letter> letters) {
        List<MemoryRecords> batches = letters.stream()
                .map(letter -> MemoryRecords.withRecords(
                        letter.job(),
                        Compression.NONE,
                        new SimpleRecord(
                                letter.record().timestamp(),
                                letter.key(),
                                letter.record().value(),
                                letter.jobHeaders().toArray(Header[]::new))))
                .toList();
        ByteBuffer all = ByteBuffer.allocate(
                batches.stream().mapToInt(MemoryRecords::sizeInBytes).sum());
        batches.forEach(batch -> all.put(batch.buffer()));
        return MemoryRecords.readableRecords(all.flip());
    }
}
