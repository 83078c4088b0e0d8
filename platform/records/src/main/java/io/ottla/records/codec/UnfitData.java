package io.ottla.records.codec;

import com.fasterxml.jackson.databind.JsonNode;

/** Data and schema do not belong together. The message is for the user. */
public final class UnfitData extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_QUOTED = 60;

    /** Has no stack trace, because searches meet many. */
    public UnfitData(String message) {
        super(message, null, false, false);
    }

    /** A mistake in one field; an empty path is the whole value. */
    static UnfitData at(String path, String mistake) {
        return new UnfitData((path.isEmpty() ? "the data " : "the field " + path + " ") + mistake);
    }

    /** A field has another kind of value than its schema asks for. */
    static UnfitData expected(String path, String kind, JsonNode value) {
        String given = JsonData.text(value);
        return at(
                path,
                "must be " + kind + ", not "
                        + (given.length() > MAX_QUOTED ? given.substring(0, MAX_QUOTED) + "..." : given));
    }

    /** The path of a field within another. */
    static String below(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
