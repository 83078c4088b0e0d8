package io.ottla.actors.config;

import io.ottla.text.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Reads files as Kafka reads {@code server.properties}. */
public final class PropertiesSettings {
    private PropertiesSettings() {}

    /**
     * The values by name, without the blanks around them.
     *
     * @throws UncheckedIOException if the file cannot be read
     * @throws SettingsException if it is not written as Java properties are
     */
    public static Map<String, String> read(Path file) {
        Map<String, String> settings = new HashMap<>();
        try {
            TextFiles.readProperties(file)
                    .forEach((name, value) -> settings.put(name.replaceAll("^\\h+|\\h+$", ""), value.trim()));
        } catch (IOException broken) {
            throw new UncheckedIOException("cannot read the settings in " + file, broken);
        } catch (IllegalArgumentException malformed) {
            throw SettingsException.inFile(file, malformed);
        }
        return settings;
    }
}
