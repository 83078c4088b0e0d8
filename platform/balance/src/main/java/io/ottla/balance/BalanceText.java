package io.ottla.balance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A {@link BalanceStatus} as the entries of a config resource: JSON in pieces, because a value holds at most 32,767 bytes. */
public final class BalanceText {
    private static final int PIECE_CHARS = 30_000;
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private BalanceText() {}

    /** The pieces by name. Joined in the order of their names, they are the JSON. */
    public static Map<String, String> entries(BalanceStatus status) {
        String json;
        try {
            json = MAPPER.writeValueAsString(status);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> entries = new TreeMap<>();
        for (int from = 0; from < json.length(); from += PIECE_CHARS) {
            entries.put(
                    String.format(Locale.ROOT, "status.%03d", entries.size()),
                    json.substring(from, Math.min(json.length(), from + PIECE_CHARS)));
        }
        return entries;
    }

    /** The status as a document with these names. */
    public static JsonNode tree(BalanceStatus status) {
        return MAPPER.valueToTree(status);
    }

    /** The status in these entries. Throws an {@link UncheckedIOException} if they hold none. */
    public static BalanceStatus read(Map<String, String> entries) {
        try {
            return MAPPER.readValue(String.join("", new TreeMap<>(entries).values()), BalanceStatus.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
