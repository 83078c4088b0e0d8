package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;

/** Ends a sample after some thousand fields. A small schema that reuses its types can describe billions (safety rule X1). */
final class SampleSize {
    private static final int MAX_CHARS = 1 << 20;

    /** What a field counts with beside its text. */
    private static final int FIELD_CHARS = 64;

    private long chars;

    /** Counts a field whose name and value have so many characters. Returns whether the sample has room for it. */
    boolean takes(int textChars) {
        chars += FIELD_CHARS + textChars;
        return hasRoom();
    }

    /** Counts a value that the schema gives, and returns it. */
    JsonNode counted(JsonNode value) {
        chars += JsonData.text(value).length();
        return value;
    }

    boolean hasRoom() {
        return chars <= MAX_CHARS;
    }
}
