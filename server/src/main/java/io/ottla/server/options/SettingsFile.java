package io.ottla.server.options;

import io.ottla.actors.config.HoconSettings;
import io.ottla.actors.config.PropertiesSettings;
import io.ottla.actors.config.SettingsException;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads a configuration file of any name, as Java properties or as HOCON. */
public final class SettingsFile {
    /** A line that opens an object, includes a file, or has a quoted key, a quoted value or a list. */
    private static final Pattern HOCON_SYNTAX =
            Pattern.compile("(?m)^\\h*(?:[{\"]|include\\h|[\\w.-]+\\h*(?:\\{|[=:]\\h*[{\\[\"]))");

    private SettingsFile() {}

    /**
     * Returns the settings by name. They are validated later, together with those of the command line.
     *
     * @throws StartFailure if the file is missing, unreadable or malformed
     */
    public static Map<String, String> read(Path file) {
        if (!Files.exists(file)) {
            throw StartFailure.failed("--config " + file + " does not exist");
        }
        if (!Files.isReadable(file)) {
            throw StartFailure.failed("--config " + file + " is not readable: give this user read permission");
        }
        try {
            return parse(file);
        } catch (SettingsException e) {
            throw StartFailure.usage(String.valueOf(e.getMessage()));
        } catch (IOException | UncheckedIOException e) {
            Throwable cause = e.getCause();
            throw StartFailure.failed("cannot read --config: " + (cause == null ? e : cause).getMessage(), e);
        }
    }

    private static Map<String, String> parse(Path file) throws IOException {
        String name = file.toString().toLowerCase(Locale.ROOT);
        if (name.endsWith(".conf")) {
            try {
                return HoconSettings.read(file);
            } catch (SettingsException | UncheckedIOException malformed) {
                if (!Files.isRegularFile(file) || hasHoconSyntax(file)) {
                    throw malformed;
                }
                return PropertiesSettings.read(file);
            }
        }
        // A pipe can be read only once, so its syntax is not inspected.
        boolean hocon = !name.endsWith(".properties") && Files.isRegularFile(file) && hasHoconSyntax(file);
        return hocon ? HoconSettings.read(file) : PropertiesSettings.read(file);
    }

    private static boolean hasHoconSyntax(Path file) throws IOException {
        String ascii = new String(TextFiles.readBytes(file), StandardCharsets.ISO_8859_1).replaceAll("\r\n?", "\n");
        return HOCON_SYNTAX.matcher(ascii.replace("\\\n", "")).find();
    }
}
