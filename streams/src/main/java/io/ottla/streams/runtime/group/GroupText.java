package io.ottla.streams.runtime.group;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.streams.errors.TaskAssignmentException;
import org.apache.kafka.streams.processor.TaskId;

/** The format of what members and their leader exchange: a version, then one field a line. Readers ignore further lines. */
final class GroupText {
    private static final String VERSION = "1";

    private GroupText() {}

    static ByteBuffer write(String... fields) {
        return ByteBuffer.wrap((VERSION + "\n" + String.join("\n", fields)).getBytes(StandardCharsets.UTF_8));
    }

    /** Gives the fields one after the other. A missing one ends the rebalance. */
    static Supplier<String> read(ByteBuffer bytes) {
        Iterator<String> lines = List.of(StandardCharsets.UTF_8
                        .decode(bytes.duplicate())
                        .toString()
                        .split("\n", -1))
                .iterator();
        if (!lines.next().equals(VERSION)) {
            throw unknownFormat();
        }
        return () -> {
            if (!lines.hasNext()) {
                throw unknownFormat();
            }
            return lines.next();
        };
    }

    private static TaskAssignmentException unknownFormat() {
        return new TaskAssignmentException(
                "Another instance runs a release of Ottla that this one cannot share a group with; stop all instances, then start them with one release");
    }

    static String words(Collection<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /** Any text as a word without spaces, equals signs or line breaks. */
    static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    static String unescape(String word) {
        return URLDecoder.decode(word, StandardCharsets.UTF_8);
    }

    static Set<TaskId> tasks(String text) {
        return text.isEmpty()
                ? Set.of()
                : Arrays.stream(text.split("[ ,]")).map(TaskId::parse).collect(Collectors.toSet());
    }

    static <K, V> Map<K, V> pairs(String text, Function<String, K> key, Function<String, V> value) {
        return text.isEmpty()
                ? Map.of()
                : Arrays.stream(text.split(" "))
                        .map(pair -> pair.split("=", 2))
                        .collect(Collectors.toMap(pair -> key.apply(pair[0]), pair -> value.apply(pair[1])));
    }
}
