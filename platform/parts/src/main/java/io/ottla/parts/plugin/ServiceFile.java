package io.ottla.parts.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** A file in {@code META-INF/services}. */
public final class ServiceFile {
    private static final int MAX_BYTES = 16 << 20;

    private ServiceFile() {}

    /** The classes that the first 16 MiB of the file name. */
    public static List<String> classNames(InputStream file) throws IOException {
        return new String(file.readNBytes(MAX_BYTES), UTF_8)
                .lines()
                .map(line -> line.split("#", -1)[0].strip())
                .filter(line -> !line.isEmpty())
                .toList();
    }
}
