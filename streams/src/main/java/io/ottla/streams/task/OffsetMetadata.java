package io.ottla.streams.task;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;

/**
 * The metadata of a committed offset: a version, the partition time and the progress of processors, as in Kafka Streams.
 * One more byte names the {@link Placement}. Kafka's library and builds that do not know it read past it.
 */
public final class OffsetMetadata {
    private static final byte WHOLE = 'W';
    private static final byte INNER = 'I';

    private OffsetMetadata() {}

    private record Content(long time, Map<String, Long> progress, Optional<Placement> placement) {}

    static String encode(long time, Map<String, Long> progress, Placement placement) {
        ByteWriter out = new ByteWriter().int8(2).int64(time).int32(progress.size());
        progress.forEach((name, value) -> out.sized(Utils.utf8(name)).int64(value));
        out.int8(placement == Placement.INNER ? INNER : WHOLE);
        return Base64.getEncoder().encodeToString(out.toArray());
    }

    /** Merges the progress and returns the partition time, or -1 if another program wrote the metadata. */
    static long decode(String text, Map<String, Long> progress) {
        Content content = read(text);
        content.progress().forEach((name, value) -> progress.merge(name, value, Math::max));
        return content.time();
    }

    /** The placement that the metadata names, if any. */
    public static Optional<Placement> placement(String text) {
        return read(text).placement();
    }

    /** The same time and progress with this placement. */
    public static String withPlacement(String text, Placement placement) {
        Content content = read(text);
        return encode(content.time(), content.progress(), placement);
    }

    private static Content read(String text) {
        Content foreign = new Content(-1, Map.of(), Optional.empty());
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(text));
            byte version = in.get();
            if (version != 1 && version != 2) {
                return foreign;
            }
            long time = in.getLong();
            Map<String, Long> progress = new HashMap<>();
            for (int left = in.hasRemaining() ? in.getInt() : 0; left > 0; left--) {
                progress.put(Utils.utf8(ByteWriter.take(in, in.getInt())), in.getLong());
            }
            return new Content(
                    time,
                    progress,
                    switch (in.hasRemaining() ? in.get() : 0) {
                        case WHOLE -> Optional.of(Placement.WHOLE);
                        case INNER -> Optional.of(Placement.INNER);
                        default -> Optional.empty();
                    });
        } catch (RuntimeException unreadable) {
            return foreign;
        }
    }
}
