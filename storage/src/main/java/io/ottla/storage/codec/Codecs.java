package io.ottla.storage.codec;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the codecs whose native library does not load, so that their batches are not reported as malformed. Thread-safe. */
public final class Codecs {
    private static final Logger LOG = LoggerFactory.getLogger(Codecs.class);
    private static final Map<CompressionType, Optional<String>> TRIED = new ConcurrentHashMap<>();

    private Codecs() {}

    /** Loads the native libraries now, so that a problem is logged before a producer meets it. */
    public static void tryAll() {
        List.of(CompressionType.SNAPPY, CompressionType.ZSTD).forEach(Codecs::problem);
    }

    /** Why this codec does not work in this process; empty if it works. Each codec is tried once. */
    public static Optional<String> problem(CompressionType type) {
        return TRIED.computeIfAbsent(type, Codecs::tryOut);
    }

    private static Optional<String> tryOut(CompressionType type) {
        try (OutputStream out = Compression.of(type)
                .build()
                .wrapForOutput(new ByteBufferOutputStream(64), RecordBatch.MAGIC_VALUE_V2)) {
            out.write(0);
            return Optional.empty();
        } catch (IOException | KafkaException | LinkageError e) {
            String problem =
                    "this broker refuses " + type.name + " batches because the codec's native library does not load ("
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse("")
                            + "): on Alpine install gcompat, else name a writable folder without noexec by OTTLA_OPTS=-Djava.io.tmpdir=DIR";
            LOG.error(problem);
            return Optional.of(problem);
        }
    }
}
