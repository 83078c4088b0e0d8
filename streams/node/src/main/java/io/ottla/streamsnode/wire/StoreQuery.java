package io.ottla.streamsnode.wire;

import io.ottla.web.endpoint.HttpError;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The checked parameters of a query. Bounds are inclusive, and one key is a range from itself to itself. */
public record StoreQuery(
        Optional<String> from,
        Optional<String> to,
        boolean base64,
        long sinceMs,
        long untilMs,
        int limit,
        boolean allowStale) {
    public static final List<String> PARAMETERS =
            List.of("key", "from", "to", "base64", "since", "until", "limit", "stale");
    private static final int MAX_LIMIT = 10_000;

    /** Throws an {@link HttpError} with status 400 for a wrong value. */
    public static StoreQuery parse(Map<String, String> given) {
        Optional<String> key = Optional.ofNullable(given.get("key"));
        if (key.isPresent() && (given.containsKey("from") || given.containsKey("to"))) {
            throw HttpError.of(400, "Use either key, or from and to");
        }
        String limit = given.getOrDefault("limit", "100");
        if (!limit.matches("\\d{1,5}") || Integer.parseInt(limit) > MAX_LIMIT) {
            throw HttpError.of(400, "limit must be a number from 0 to " + MAX_LIMIT);
        }
        long sinceMs = time(given, "since", 0);
        long untilMs = time(given, "until", Long.MAX_VALUE);
        if (sinceMs > untilMs) {
            throw HttpError.of(400, "since must not be after until");
        }
        return new StoreQuery(
                key.or(() -> Optional.ofNullable(given.get("from"))),
                key.or(() -> Optional.ofNullable(given.get("to"))),
                flag(given, "base64", false),
                sinceMs,
                untilMs,
                Integer.parseInt(limit),
                flag(given, "stale", true));
    }

    public boolean isForOneKey() {
        return from.isPresent() && from.equals(to);
    }

    private static boolean flag(Map<String, String> given, String name, boolean fallback) {
        String text = given.getOrDefault(name, String.valueOf(fallback));
        if (!text.matches("true|false")) {
            throw HttpError.of(400, name + " must be true or false");
        }
        return Boolean.parseBoolean(text);
    }

    private static long time(Map<String, String> given, String name, long fallback) {
        String text = given.getOrDefault(name, String.valueOf(fallback));
        try {
            return text.matches("\\d+")
                    ? Long.parseLong(text)
                    : Instant.parse(text).toEpochMilli();
        } catch (NumberFormatException | DateTimeParseException | ArithmeticException e) {
            throw HttpError.of(400, name + " must be milliseconds since 1970, or a time like 2026-01-31T12:00:00Z");
        }
    }
}
