package io.ottla.server.cli.connect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.text.TextFiles;
import io.ottla.web.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the files that the {@code connect} commands send. */
public final class ConnectFiles {

    private static final Pattern LEADING_COMMENTS = Pattern.compile("(?:\\s++|(?:#|//)[^\\n]*+|/\\*(?s:.*?)\\*/)*+");

    private ConnectFiles() {}

    /** The request that creates a connector, from such a request, from flat JSON or from properties. */
    public static String connector(Path file) {
        JsonNode given = read(file);
        if (!given.hasNonNull("name")) {
            throw new CommandFailure(file + " does not name the connector: add the setting 'name'");
        }
        JsonNode request = given.path("config").isObject()
                ? given
                : Json.mapper().valueToTree(Map.of("name", given.path("name"), "config", given));
        return request.toString();
    }

    public static JsonNode read(Path file) {
        try {
            byte[] bytes = TextFiles.readBytes(file);
            String ascii = new String(bytes, StandardCharsets.ISO_8859_1).replace('\r', '\n');
            if (!ascii.startsWith("{", afterComments(ascii))) {
                return Json.mapper().valueToTree(TextFiles.properties(bytes, file.toString()));
            }
            String text = TextFiles.decode(bytes, file.toString());
            int start = afterComments(text);
            // The line ends stay, so that a mistake has its line number.
            return Json.first(text.substring(0, start).replaceAll("[^\n]", "") + text.substring(start));
        } catch (JsonProcessingException e) {
            String line =
                    e.getLocation() == null ? "" : " at line " + e.getLocation().getLineNr();
            throw new CommandFailure(file + " is not valid JSON" + line + ": " + e.getOriginalMessage(), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure("cannot read " + file + ": " + FailureMessages.of(e), e);
        }
    }

    private static int afterComments(String text) {
        Matcher comments = LEADING_COMMENTS.matcher(text);
        return comments.lookingAt() ? comments.end() : 0;
    }
}
