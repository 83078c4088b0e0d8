package io.ottla.storage.earlier;

import java.util.List;

/** The names that a log's notes, stamps and marks have below format level 5. They end in {@code .tmp}, although the log needs the files. */
public final class TemporaryNames {
    private static final String SUFFIX = ".tmp";

    /** The segment notes, with their checksum. */
    public static final String SEGMENTS = "sealed-segments" + SUFFIX;

    /** One line with the copied gaps. */
    public static final String GAPS = "copied-gaps" + SUFFIX;

    /** Empty; it exists while a truncation waits for an fsync. */
    public static final String CUT = "unforced-cut" + SUFFIX;

    /** The files that together hold a log's notes. */
    public static final List<String> NOTES = List.of(SEGMENTS, GAPS, CUT);

    private TemporaryNames() {}

    /** The name that a stamp or a mark of this name has from level 5 on. */
    public static String lasting(String name) {
        return name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    }
}
