package io.ottla.actors.journal;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/** The checksum of a voter's text files. It stands where older versions do not look, and their files have none. */
final class TextChecksum {
    private TextChecksum() {}

    static String of(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(checksum.getValue());
    }

    /** Throws an {@link IllegalArgumentException} unless the text has this checksum. */
    static void require(String text, String noted) {
        if (!of(text).equals(noted)) {
            throw new IllegalArgumentException("its checksum is wrong");
        }
    }
}
