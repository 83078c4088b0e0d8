package io.ottla.storage.batch;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult.Rejected;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.batch.Validation.Invalid;
import io.ottla.storage.batch.Validation.Valid;
import io.ottla.storage.codec.Codecs;
import io.ottla.storage.config.LogConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Decides whether a leader may append batches, and prepares them: offsets, leader epoch and timestamps are patched in place, and batches are
 * recompressed where the topic asks for another codec. Accepted batches are otherwise the producer's bytes. One thread; reused.
 */
public final class BatchValidator {
    private final BufferSupplier buffers = BufferSupplier.create();
    private final RecordWindow reader = new RecordWindow();
    private final RecordWalk walk = new RecordWalk(reader);
    private final Recompressor recompressor = new Recompressor(buffers);
    private final Function<CompressionType, Optional<String>> codecProblems;

    /** A validator that refuses the codecs that do not load in this process. */
    public BatchValidator() {
        this(Codecs::problem);
    }

    BatchValidator(Function<CompressionType, Optional<String>> codecProblems) {
        this.codecProblems = codecProblems;
    }

    /** Checks and prepares batches that will start at {@code nextOffset}. The buffer's content is changed also when they are refused. */
    public Validation validate(ByteBuffer records, AppendContext context, LogConfig config, long nextOffset) {
        Optional<Rejected> structure = BatchStructure.check(records, context, config);
        if (structure.isPresent()) {
            return new Invalid(structure.get());
        }
        Optional<CompressionType> target = targetCompression(config);
        boolean recompress = false;
        boolean before1970 = false;
        for (int at = records.position(); at < records.limit(); at += BatchHeader.sizeInBytes(records, at)) {
            Optional<Rejected> rejected = checkCodecs(records, at, target);
            if (rejected.isEmpty()) {
                rejected = checkRecords(records, at, context, config);
            }
            if (rejected.isPresent()) {
                return new Invalid(rejected.get());
            }
            assignTimestamp(records, at, context, config);
            before1970 |= walk.hasTimeBefore1970();
            recompress |= target.isPresent()
                    && !BatchHeader.isControl(records, at)
                    && BatchHeader.compressionId(records, at) != target.get().id;
        }
        if (!recompress) {
            return assignOffsets(records, context, config, nextOffset);
        }
        if (before1970 && config.timestampType() == TimestampType.CREATE_TIME) {
            return new Invalid(
                    new Rejected(
                            Rejection.INVALID_TIMESTAMP,
                            "a record with a time before 1970 cannot be recompressed: send it in the topic's compression.type"));
        }
        try {
            ByteBuffer recompressed = recompressor.recompress(records, config, target.orElseThrow());
            return assignOffsets(recompressed, context, config, nextOffset);
        } catch (IOException tooLarge) {
            // The same bytes were decompressed a moment ago, so only the size limit can have failed.
            return new Invalid(new Rejected(Rejection.MESSAGE_TOO_LARGE, String.valueOf(tooLarge.getMessage())));
        }
    }

    private Optional<Rejected> checkCodecs(ByteBuffer records, int at, Optional<CompressionType> target) {
        Optional<String> problem = codecProblems.apply(CompressionType.forId(BatchHeader.compressionId(records, at)));
        if (problem.isEmpty() && !BatchHeader.isControl(records, at)) {
            problem = target.flatMap(codecProblems);
        }
        return problem.map(why -> new Rejected(Rejection.UNSUPPORTED_COMPRESSION_TYPE, why));
    }

    private Optional<Rejected> checkRecords(ByteBuffer records, int at, AppendContext context, LogConfig config) {
        boolean control = BatchHeader.isControl(records, at);
        boolean foreignTimestamps =
                BatchHeader.isLogAppendTime(records, at) && context.origin().isClient();
        walk.expect(config, control, BatchHeader.baseTimestamp(records, at), foreignTimestamps, context.nowMs());
        try {
            walkRecords(records, at, config);
        } catch (DecompressedTooLargeException tooLarge) {
            return Optional.of(new Rejected(Rejection.MESSAGE_TOO_LARGE, String.valueOf(tooLarge.getMessage())));
        } catch (IOException | KafkaException | IllegalArgumentException malformed) {
            // The decompressors report malformed input with any of these exceptions.
            return Optional.of(new Rejected(Rejection.INVALID_RECORD, "malformed records: " + malformed.getMessage()));
        }
        if (walk.hasErrors()) {
            String first = walk.errors().get(0).message();
            return Optional.of(
                    new Rejected(walk.rejection(), "records were refused, the first: " + first, walk.errors()));
        }
        return Optional.empty();
    }

    private void walkRecords(ByteBuffer records, int at, LogConfig config) throws IOException {
        ByteBuffer payload = records.duplicate();
        payload.limit(at + BatchHeader.sizeInBytes(records, at)).position(at + BatchHeader.BYTES);
        int count = BatchHeader.recordCount(records, at);
        int compression = BatchHeader.compressionId(records, at);
        if (compression == CompressionType.NONE.id) {
            walk.walk(payload, count);
            return;
        }
        CompressionType type = CompressionType.forId(compression);
        if (type == CompressionType.SNAPPY) {
            SnappyClaims.check(payload);
        }
        try (InputStream plain = Compression.of(type).build().wrapForInput(payload, BatchHeader.MAGIC, buffers)) {
            reader.startOn(plain, config.maxDecompressedBytes());
            walk.walk(count);
        }
    }

    private void assignTimestamp(ByteBuffer records, int at, AppendContext context, LogConfig config) {
        boolean logAppendTime = config.timestampType() == TimestampType.LOG_APPEND_TIME;
        long max = logAppendTime ? context.nowMs() : walk.maxTimestamp();
        BatchHeader.assignTimestamp(records, at, logAppendTime, max);
    }

    private static Validation assignOffsets(
            ByteBuffer bytes, AppendContext context, LogConfig config, long nextOffset) {
        long offset = nextOffset;
        for (int at = bytes.position(); at < bytes.limit(); at += BatchHeader.sizeInBytes(bytes, at)) {
            int size = BatchHeader.sizeInBytes(bytes, at);
            if (BatchStructure.isTooLarge(bytes, at, context, config)) {
                return new Invalid(BatchStructure.tooLarge(size, config));
            }
            BatchHeader.assign(bytes, at, offset, context.leaderEpoch());
            offset += BatchHeader.lastOffsetDelta(bytes, at) + 1L;
        }
        if (bytes.remaining() > config.segmentBytes()) {
            return new Invalid(new Rejected(
                    Rejection.RECORD_LIST_TOO_LARGE,
                    "the batches take " + bytes.remaining() + " bytes, a segment of the log only "
                            + config.segmentBytes()));
        }
        return new Valid(bytes, offset - 1, Math.toIntExact(offset - nextOffset));
    }

    /** The codec that the topic asks for, empty when batches stay as they are. */
    private static Optional<CompressionType> targetCompression(LogConfig config) {
        return switch (config.compressionType()) {
            case LogConfig.PRODUCER_COMPRESSION -> Optional.empty();
            case "uncompressed" -> Optional.of(CompressionType.NONE);
            default -> Optional.of(CompressionType.forName(config.compressionType()));
        };
    }
}
