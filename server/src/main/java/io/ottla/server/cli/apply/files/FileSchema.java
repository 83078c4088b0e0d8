package io.ottla.server.cli.apply.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.actors.config.catalogue.Catalogue;
import io.ottla.actors.config.catalogue.Setting;
import io.ottla.actors.config.catalogue.UpdateMode;
import io.ottla.web.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;

/** The JSON Schema of the files: {@code cluster.schema.json}, with the names and descriptions of this version's settings. */
public final class FileSchema {
    private FileSchema() {}

    /** The whole schema. */
    public static JsonNode json() throws IOException {
        try (InputStream in = Objects.requireNonNull(FileSchema.class.getResourceAsStream("cluster.schema.json"))) {
            JsonNode schema = Json.mapper().readTree(in);
            Map.of(
                            "clusterSettings",
                            Catalogue.BROKER,
                            "topicSettings",
                            Catalogue.TOPIC,
                            "groupSettings",
                            Catalogue.GROUP)
                    .forEach((definition, catalogue) -> {
                        ObjectNode names = schema.withObject("/definitions/" + definition + "/properties");
                        for (Setting setting : catalogue.all()) {
                            if (!setting.internal()
                                    && (!definition.equals("clusterSettings")
                                            || setting.updateMode() == UpdateMode.CLUSTER_WIDE)) {
                                names.putObject(setting.name())
                                        .put("description", setting.documentation())
                                        .putArray("type")
                                        .add("string")
                                        .add("number")
                                        .add("boolean");
                            }
                        }
                    });
            return schema;
        }
    }
}
