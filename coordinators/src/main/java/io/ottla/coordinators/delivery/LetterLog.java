package io.ottla.coordinators.delivery;

import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.coordinators.share.LetterChunk;
import io.ottla.coordinators.share.RemoteShares;
import io.ottla.limits.conventions.HandledLetters.Source;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Reads the partitions that have dead letters, on whichever node leads them. Thread-safe. */
public final class LetterLog {
    private static final int CHUNK_BYTES = 256 * 1024;

    private final CoordinationContext node;
    private final RemoteShares remote;

    LetterLog(CoordinationContext node, RemoteShares remote) {
        this.node = node;
        this.remote = remote;
    }

    /** The batches from this offset on. It fails while they cannot be read. */
    CompletionStage<LetterChunk> read(Source source, long offset) {
        return node.node()
                .metadata()
                .image()
                .topics()
                .topic(source.topicId())
                .flatMap(topic -> topic.partition(source.partition()))
                .map(partition -> partition.hasLeader()
                                && partition.leader() != node.node().nodeId()
                        ? remote.letters(partition.leader(), source, offset)
                        : readHere(source, offset))
                .orElseGet(() -> CompletableFuture.completedFuture(LetterChunk.NONE));
    }

    /** Like {@link #read}, but asks no other node. */
    public CompletionStage<LetterChunk> readHere(Source source, long offset) {
        return node.node()
                .metadata()
                .image()
                .topics()
                .name(source.topicId())
                .map(topic -> node.partitions().find(new TopicPartition(topic, source.partition())))
                .filter(replica -> replica.id().topicId().equals(source.topicId()))
                .map(replica -> CompletableFuture.completedStage(replica)
                        .thenComposeAsync(
                                _ -> chunk(replica, offset), node.diskReads().apply(replica)))
                .orElseGet(() -> CompletableFuture.failedStage(Errors.NOT_LEADER_OR_FOLLOWER.exception()));
    }

    private CompletionStage<LetterChunk> chunk(PartitionHandle replica, long offset) {
        PartitionView view = replica.leadingView();
        if (view == null) {
            throw Errors.NOT_LEADER_OR_FOLLOWER.exception();
        }
        LogView log = view.log();
        long from = Math.max(offset, log.logStartOffset());
        if (from >= log.highWatermark() && from < log.logEndOffset()) {
            // A new leader does not know yet that these letters are committed.
            throw Errors.OFFSET_NOT_AVAILABLE.exception();
        }
        MemoryRecords batches = MemoryRecords.EMPTY;
        if (from < log.highWatermark()) {
            ReadResult result =
                    log.read(from, CHUNK_BYTES, log.highWatermark(), true).orThrow();
            if (result instanceof ReadResult.Loading(CompletionStage<?> ended)) {
                return ended.thenComposeAsync(
                        _ -> chunk(replica, offset), node.diskReads().apply(replica));
            }
            batches = copy(result).orElseThrow(Errors.OFFSET_NOT_AVAILABLE::exception);
        }
        return CompletableFuture.completedFuture(new LetterChunk(log.logStartOffset(), log.highWatermark(), batches));
    }

    /** What a read has found, on the heap. Empty if the log has changed meanwhile. */
    static Optional<MemoryRecords> copy(ReadResult result) {
        if (!(result instanceof ReadResult.Read(LogSlice slice))) {
            return Optional.empty();
        }
        try {
            ByteBuffer bytes = ByteBuffer.allocate(slice.length());
            slice.copyTo(bytes);
            return slice.isOutdated() ? Optional.empty() : Optional.of(MemoryRecords.readableRecords(bytes.flip()));
        } finally {
            slice.release();
        }
    }
}
