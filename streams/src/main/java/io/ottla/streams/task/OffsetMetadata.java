package io.ottla.streams.task;

import io.ottla.streams.topology.Layout;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.utils.Utils;

/**
 * The metadata of a committed offset, in Base64. The first four fields are those of Kafka Streams. The others are this
 * engine's {@link Marks}; Kafka's library and releases that do not know them read past them.
 *
 * <pre>
 * version: 1 byte, 2 | partition time: 8 | n: 4 | n times (name length: 4 | name | progress: 8)
 * placement: 1 byte, 'W' or 'I'
 * layout: 1 byte, 'K' or 'E'
 * in partition 0 of each input: 'C' | n: 4 | n times the hash code of a changelog's name: 4
 * </pre>
 */
public final class OffsetMetadata {
    private static final byte FIRST_VERSION = 1;
    private static final byte VERSION = 2;
    private static final byte WHOLE = 'W';
    private static final byte INNER = 'I';
    private static final byte KAFKA = 'K';
    private static final byte EARLIER = 'E';
    private static final byte CHANGELOGS = 'C';

    /** More would take too much of the 4 KiB that brokers allow by default. */
    private static final int MAX_CHANGELOGS = 256;

    private OffsetMetadata() {}

    /**
     * What a commit tells later runs about the run that made it.
     *
     * @param changelogs the hash codes of the names of all changelogs that the application wrote
     */
    public record Marks(Optional<Placement> placement, Optional<Layout> layout, Optional<Set<Integer>> changelogs) {
        /** The marks in a commit of another program. */
        public static final Marks NONE = new Marks(Optional.empty(), Optional.empty(), Optional.empty());

        /** The marks that every commit carries. */
        public Marks withoutChangelogs() {
            return new Marks(placement, layout, Optional.empty());
        }
    }

    private record Content(long time, Map<String, Long> progress, Marks marks) {}

    static String encode(long time, Map<String, Long> progress) {
        return write(new Content(time, progress, Marks.NONE));
    }

    /** Merges the progress and returns the partition time, or -1 if another program wrote the metadata. */
    static long decode(String text, Map<String, Long> progress) {
        Content content = read(text);
        content.progress().forEach((name, value) -> progress.merge(name, value, Math::max));
        return content.time();
    }

    /** The marks in the metadata. */
    public static Marks marks(String text) {
        return read(text).marks();
    }

    /** The metadata with these marks. Its time and progress stay. */
    public static String withMarks(String text, Marks marks) {
        Content content = read(text);
        return write(new Content(content.time(), content.progress(), marks));
    }

    private static String write(Content content) {
        ByteWriter out = new ByteWriter()
                .int8(VERSION)
                .int64(content.time())
                .int32(content.progress().size());
        content.progress().forEach((name, value) -> out.sized(Utils.utf8(name)).int64(value));
        content.marks().placement().ifPresent(placement -> out.int8(placement == Placement.INNER ? INNER : WHOLE));
        content.marks().layout().ifPresent(layout -> out.int8(layout == Layout.EARLIER ? EARLIER : KAFKA));
        content.marks()
                .changelogs()
                .filter(hashes -> hashes.size() <= MAX_CHANGELOGS)
                .ifPresent(hashes -> {
                    out.int8(CHANGELOGS).int32(hashes.size());
                    new TreeSet<>(hashes).forEach(out::int32);
                });
        return Base64.getEncoder().encodeToString(out.toArray());
    }

    private static Content read(String text) {
        Content foreign = new Content(-1, Map.of(), Marks.NONE);
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(text));
            byte version = in.get();
            if (version != FIRST_VERSION && version != VERSION) {
                return foreign;
            }
            long time = in.getLong();
            Map<String, Long> progress = new TreeMap<>();
            for (int left = in.hasRemaining() ? in.getInt() : 0; left > 0; left--) {
                progress.put(Utils.utf8(ByteWriter.take(in, in.getInt())), in.getLong());
            }
            return new Content(time, progress, readMarks(in));
        } catch (RuntimeException unreadable) {
            return foreign;
        }
    }

    private static Marks readMarks(ByteBuffer in) {
        Placement placement = null;
        Layout layout = null;
        Set<Integer> changelogs = null;
        while (in.hasRemaining()) {
            switch (in.get()) {
                case WHOLE -> placement = Placement.WHOLE;
                case INNER -> placement = Placement.INNER;
                case KAFKA -> layout = Layout.KAFKA;
                case EARLIER -> layout = Layout.EARLIER;
                case CHANGELOGS -> {
                    changelogs = new HashSet<>();
                    for (int left = in.getInt(); left > 0; left--) {
                        changelogs.add(in.getInt());
                    }
                }
                default -> in.position(in.limit());
            }
        }
        return new Marks(Optional.ofNullable(placement), Optional.ofNullable(layout), Optional.ofNullable(changelogs));
    }
}
