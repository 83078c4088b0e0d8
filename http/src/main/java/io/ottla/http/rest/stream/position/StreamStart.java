package io.ottla.http.rest.stream.position;

import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Where a stream begins. */
public sealed interface StreamStart {
    /** At the first record there is. */
    record Beginning() implements StreamStart {}

    /** At the first record that is written from now on. */
    record End() implements StreamStart {}

    /** At this offset of every partition. */
    record Offset(long offset) implements StreamStart {}

    /** At the first record of this time or later. */
    record Time(long millis) implements StreamStart {}

    /** Where the client got to; partitions it does not name are new, and begin at their first record. */
    record Resumed(Position position) implements StreamStart {}

    /** Where a call wants to begin: the id of its last event counts before the query; the end if nothing is said. */
    static StreamStart of(Call call, Optional<String> lastEventId) {
        Optional<String> resumed = lastEventId.or(() -> call.query("offsets"));
        if (resumed.isPresent()) {
            return new Resumed(PositionReader.parse(resumed.get()));
        }
        if (call.queryNumber("offset").isPresent()) {
            return new Offset(call.queryNumber("offset").get());
        }
        if (call.query("timestamp").isPresent()) {
            return new Time(millis(call.query("timestamp").get()));
        }
        return switch (call.query("from").orElse("end")) {
            case "beginning", "earliest" -> new Beginning();
            case "end", "latest" -> new End();
            default -> throw HttpError.of(400, "The query parameter from must be beginning or end");
        };
    }

    private static long millis(String text) {
        try {
            return text.chars().allMatch(Character::isDigit)
                    ? Long.parseLong(text)
                    : Instant.parse(text).toEpochMilli();
        } catch (DateTimeParseException | NumberFormatException e) {
            throw HttpError.of(
                    400, "The query parameter timestamp must be as in 2026-11-22T10:15:30Z, or milliseconds");
        }
    }
}
