package io.ottla.connect.plugin;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * One plugin class.
 *
 * @param version taken from the jar's manifest or file name
 * @param location the plugin's folder or archive; null if it is built in
 */
public record PluginInfo(
        String className,
        PluginKind kind,
        String version,
        @Nullable Path location) {
    /** The version of a plugin that states none. */
    public static final String NO_VERSION = "undefined";

    boolean isNamed(String name) {
        String simple = className.substring(className.lastIndexOf('.') + 1);
        return className.equals(name) || simple.equals(name) || simple.equals(name + kind.suffix());
    }

    @Override
    public String toString() {
        return className + (location == null ? "" : " in " + location);
    }

    /** Whether it is one of Ottla's converters that need a schema registry. */
    public boolean isRegistryConverter() {
        return location == null && BuiltInPlugins.REPLACEMENTS.containsValue(className);
    }
}
