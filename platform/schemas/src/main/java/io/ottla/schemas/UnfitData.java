package io.ottla.schemas;

import com.fasterxml.jackson.databind.JsonNode;

/** Data and schema do not belong together. The message is for the user. */
public class UnfitData extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_QUOTED = 60;
    private static final int MAX_PATH = 500;

    /** Has no stack trace, because searches meet many. */
    public UnfitData(String message) {
        super(message, null, false, false);
    }

    /** A mistake in one field; an empty path is the whole value. */
    public static UnfitData at(String path, String mistake) {
        return new UnfitData((path.isEmpty() ? "the data " : "the field " + path + " ") + mistake);
    }

    /** A field has another kind of value than its schema asks for. */
    public static UnfitData expected(String path, String kind, JsonNode value) {
        String given = value.toString();
        return at(
                path,
                "must be " + kind + ", not "
                        + (given.length() > MAX_QUOTED ? given.substring(0, MAX_QUOTED) + "..." : given));
    }

    /** What ends a sentence about a field; nothing for the whole value. */
    public static String atField(String path) {
        return path.isEmpty() ? "" : ", at the field " + path;
    }

    /** The path of a field within another. A long one loses its start, because each value below it gets a copy. */
    public static String below(String path, String name) {
        String whole = path.isEmpty() ? name : path + "." + name;
        return whole.length() > MAX_PATH ? "..." + whole.substring(whole.length() - MAX_PATH) : whole;
    }
}
