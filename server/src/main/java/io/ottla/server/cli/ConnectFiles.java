package io.ottla.server.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.Json;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** Reads the files that the {@code connect} commands send. */
final class ConnectFiles {

    private ConnectFiles() {}

    /** The request that creates a connector, from such a request, from flat JSON or from properties. */
    static String connector(Path file) {
        JsonNode given = read(file);
        if (!given.hasNonNull("name")) {
            throw new CommandFailure(file + " does not name the connector: add the setting 'name'");
        }
        JsonNode request = given.path("config").isObject()
                ? given
                : Json.mapper().valueToTree(Map.of("name", given.path("name"), "config", given));
        return request.toString();
    }

    static JsonNode read(Path file) {
        try {
            String text = Files.readString(file);
            if (text.stripLeading().startsWith("{")) {
                return Json.first(text);
            }
            Properties properties = new Properties();
            properties.load(new StringReader(text));
            return Json.mapper().valueToTree(properties);
        } catch (JsonProcessingException e) {
            throw new CommandFailure(file + " is not valid JSON: " + e.getOriginalMessage(), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure("cannot read " + file + ": name a JSON or properties file in UTF-8", e);
        }
    }
}
