package io.ottla.connect.plugin;

import io.ottla.parts.plugin.ServiceFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.utils.AppInfoParser;

/** The plugins on the node's own class path. */
final class BuiltInPlugins {
    static final List<PluginInfo> DECLARED = declared();
    static final Map<String, String> REPLACEMENTS = Map.of(
            "io.confluent.connect.avro.AvroConverter", "io.ottla.connect.convert.avro.AvroConverter",
            "io.confluent.connect.json.JsonSchemaConverter", "io.ottla.connect.convert.json.JsonSchemaConverter",
            "io.confluent.connect.protobuf.ProtobufConverter", "io.ottla.connect.convert.protobuf.ProtobufConverter");

    private BuiltInPlugins() {}
    /** The class of this full name, or the one that replaces it. */
    static List<PluginInfo> named(String name) {
        String className = REPLACEMENTS.getOrDefault(name, name);
        return PluginKind.ofBuiltIn(className).stream()
                .map(kind -> info(className, kind))
                .toList();
    }

    private static PluginInfo info(String className, PluginKind kind) {
        return new PluginInfo(className, kind, AppInfoParser.getVersion(), null);
    }

    private static List<PluginInfo> declared() {
        Set<PluginInfo> found = new LinkedHashSet<>();
        try {
            for (PluginKind kind : PluginKind.values()) {
                for (URL file :
                        Collections.list(BuiltInPlugins.class.getClassLoader().getResources(kind.serviceFile()))) {
                    try (InputStream in = file.openStream()) {
                        ServiceFile.classNames(in).forEach(name -> found.add(info(name, kind)));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the list of built-in plugins", e);
        }
        return List.copyOf(found);
    }
}
