package io.ottla.storage.batch;

import io.ottla.storage.config.LogConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Rewrites checked batches with the codec that a topic's {@code compression.type} asks for. The records' bytes pass through one
 * window, so only the result takes memory (safety rule X1). One thread; reused.
 */
final class Recompressor {
    private static final int WINDOW_BYTES = 16 * 1024;

    /** A quarter of the limit, because several threads may recompress at once, and a buffer is held twice while it grows. */
    private static final long MAX_RESULT_BYTES = HeldSize.LIMIT_BYTES / 4;

    private final byte[] window = new byte[WINDOW_BYTES];
    private final BufferSupplier buffers;

    Recompressor(BufferSupplier buffers) {
        this.buffers = buffers;
    }

    /**
     * Returns the batches compressed with this codec.
     *
     * @throws DecompressedTooLargeException as soon as the result outgrows the topic's limit or its share of the heap
     */
    ByteBuffer recompress(ByteBuffer records, LogConfig config, CompressionType type) throws IOException {
        ByteBufferOutputStream out = new ByteBufferOutputStream(Math.max(512, records.remaining()));
        long maxBytes = Math.max(MAX_RESULT_BYTES, 2L * records.remaining());
        for (int at = records.position(); at < records.limit(); at += BatchHeader.sizeInBytes(records, at)) {
            ByteBuffer batch = records.slice(at, BatchHeader.sizeInBytes(records, at));
            if (BatchHeader.isControl(batch, 0)) {
                out.write(batch);
            } else {
                rewrite(batch, config, type, out, maxBytes);
            }
        }
        return out.buffer().flip();
    }

    private void rewrite(
            ByteBuffer batch, LogConfig config, CompressionType type, ByteBufferOutputStream out, long maxBytes)
            throws IOException {
        int start = out.position();
        out.write(batch.slice(0, BatchHeader.BYTES));
        Compression source = Compression.of(CompressionType.forId(BatchHeader.compressionId(batch, 0)))
                .build();
        ByteBuffer payload = batch.slice(BatchHeader.BYTES, batch.limit() - BatchHeader.BYTES);
        try (InputStream plain = source.wrapForInput(payload.duplicate(), BatchHeader.MAGIC, buffers);
                OutputStream packed = type == CompressionType.ZSTD && config.zstdLevel() >= FittedZstd.FROM_LEVEL
                        ? FittedZstd.wrap(out, config.zstdLevel(), plainBytes(source, payload))
                        : compression(type, config).wrapForOutput(out, BatchHeader.MAGIC)) {
            for (int read = plain.read(window); read >= 0; read = plain.read(window)) {
                packed.write(window, 0, read);
                if (out.position() - start > config.maxMessageBytes()) {
                    throw tooLarge(type, "max.message.bytes=" + config.maxMessageBytes());
                } else if (out.position() > maxBytes) {
                    throw tooLarge(type, maxBytes + " bytes, which is all that this node's heap allows");
                }
            }
        }
        BatchHeader.assignPayload(out.buffer(), start, out.position() - start, type.id);
    }

    private static long plainBytes(Compression source, ByteBuffer payload) throws IOException {
        try (InputStream plain = source.wrapForInput(payload, BatchHeader.MAGIC, BufferSupplier.NO_CACHING)) {
            return plain.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static DecompressedTooLargeException tooLarge(CompressionType type, String limit) {
        return new DecompressedTooLargeException(
                "in the topic's compression.type, " + type.name + ", the batch takes more than " + limit);
    }

    private static Compression compression(CompressionType type, LogConfig config) {
        return switch (type) {
            case GZIP -> Compression.gzip().level(config.gzipLevel()).build();
            case LZ4 -> Compression.lz4().level(config.lz4Level()).build();
            case ZSTD -> Compression.zstd().level(config.zstdLevel()).build();
            case SNAPPY -> Compression.snappy().build();
            case NONE -> Compression.NONE;
        };
    }
}
