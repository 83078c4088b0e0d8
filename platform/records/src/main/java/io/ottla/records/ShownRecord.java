package io.ottla.records;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record as text.
 *
 * @param deadLetterOf the topic that its headers name as its origin
 */
public record ShownRecord(
        int partition,
        long offset,
        long timestamp,
        @Nullable Payload key,
        @Nullable Payload value,
        List<ShownHeader> headers,
        int headerCount,
        @Nullable String deadLetterOf) {
    private static final int PREVIEW_CHARS = 400;
    private static final int DETAIL_CHARS = 128 * 1024;
    private static final int MAX_HEADERS = 100;
    private static final int NAME_CHARS = 2048;

    /** A header as text. */
    public record ShownHeader(String name, @Nullable Payload value) {}

    /** The start of the key and the value, for a list. */
    public ShownRecord preview() {
        return limited(PREVIEW_CHARS, List.of());
    }

    /** As much as a browser shows without stalling. A stack trace in a header has as much room as a value. */
    public ShownRecord detail() {
        List<ShownHeader> kept = new ArrayList<>();
        int room = 4 * DETAIL_CHARS;
        for (ShownHeader header : headers.subList(0, Math.min(headers.size(), MAX_HEADERS))) {
            Payload shown = truncate(header.value(), Math.max(NAME_CHARS, Math.min(room, DETAIL_CHARS)));
            room -= shown == null ? 0 : shown.text().length();
            kept.add(new ShownHeader(Payload.prefix(header.name(), NAME_CHARS), shown));
        }
        return limited(DETAIL_CHARS, kept);
    }

    /** Whether the key or the value could not be read as it should be. */
    public boolean hasProblem() {
        return (key != null && key.problem() != null) || (value != null && value.problem() != null);
    }

    /** Whether the format of the key or the value is a guess. */
    public boolean hasGuess() {
        return (key != null && key.guess() != null) || (value != null && value.guess() != null);
    }

    /** A copy of this record with other readings of its key and its value. */
    public ShownRecord with(@Nullable Payload otherKey, @Nullable Payload otherValue) {
        return new ShownRecord(partition, offset, timestamp, otherKey, otherValue, headers, headerCount, deadLetterOf);
    }

    private ShownRecord limited(int maxChars, List<ShownHeader> kept) {
        return new ShownRecord(
                partition,
                offset,
                timestamp,
                truncate(key, maxChars),
                truncate(value, maxChars),
                kept,
                headerCount,
                deadLetterOf);
    }

    private static @Nullable Payload truncate(@Nullable Payload payload, int maxChars) {
        return payload == null ? null : payload.truncate(maxChars);
    }
}
