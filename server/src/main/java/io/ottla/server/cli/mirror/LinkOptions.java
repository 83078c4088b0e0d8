package io.ottla.server.cli.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.mirror.flow.settings.MirrorFile;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterName;
import io.ottla.server.cli.options.ConnectOptions;
import io.ottla.server.cli.options.JsonService;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.server.cli.options.RegistryOptions;
import io.ottla.server.cli.output.JsonOutput;
import io.ottla.server.cli.output.OutputOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of every {@code mirror link} command, and its calls of the HTTP API. */
final class LinkOptions {
    @Mixin
    private ConnectOptions http;

    @Mixin
    OutputOptions output;

    ClusterName cluster() {
        return http.name();
    }

    JsonNode get(String path) {
        return send("GET", path, "");
    }

    JsonNode send(String method, String path, String body) {
        JsonService service = http.service("link API");
        return service.json(service.send(method, "/kafka/v3/clusters/-/links" + path, body));
    }

    static String path(String link) {
        return "/" + RegistryOptions.part(link);
    }

    /** The arguments of a command that changes one link. */
    static final class Change {
        @Mixin
        LinkOptions api;

        @Parameters(paramLabel = "NAME", description = "The link.")
        String name;

        @Option(names = "--dry-run", description = "Check and show the result, but change nothing.")
        boolean dryRun;

        /** The query is empty or starts with an ampersand. */
        JsonNode send(String method, String suffix, String query, String body) {
            return api.send(method, path(name) + suffix + "?validate_only=" + dryRun + query, body);
        }
    }

    /** The arguments of a command on topics of a link. */
    static final class OnTopics {
        @Mixin
        Change link;

        @Option(names = "--topic", split = ",", paramLabel = "TOPIC", description = "A topic; repeatable.")
        private List<String> topics = new ArrayList<>();

        @Option(names = "--all", description = "All topics that the command applies to.")
        private boolean all;

        boolean isAll() {
            return all;
        }

        JsonNode send(String action, String query) {
            if (all != topics.isEmpty()) {
                throw new UsageError("use either --topic TOPIC or --all");
            }
            String body = all
                    ? JsonOutput.text(Map.of("mirror_topic_name_pattern", ".*"))
                    : JsonOutput.text(Map.of("mirror_topic_names", topics));
            return link.send("POST", "/mirrors:" + action, query, body).path("data");
        }
    }

    /** The options that give settings of a link. */
    static final class Settings {
        @Option(
                names = "--source-config",
                paramLabel = "FILE",
                description = "Link settings as properties, such as the source's ssl.* and sasl.*.")
        private @Nullable Path file;

        @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A link setting; repeatable.")
        private List<String> pairs = new ArrayList<>();

        /** The entries of a request. {@code --set} overrides the file, and the argument overrides both. */
        List<Map<String, String>> entries(Map<String, String> overrides) {
            Map<String, String> values = new TreeMap<>();
            if (file != null) {
                try {
                    MirrorFile.read(file).forEach((name, value) -> values.put(name, value.strip()));
                } catch (ConfigException e) {
                    throw new CommandFailure("--source-config: " + e.getMessage(), e);
                }
            }
            values.putAll(KeyValues.parseAll("--set", pairs));
            values.putAll(overrides);
            List<Map<String, String>> entries = new ArrayList<>();
            values.forEach((name, value) -> entries.add(Map.of("name", name, "value", value)));
            return entries;
        }
    }
}
