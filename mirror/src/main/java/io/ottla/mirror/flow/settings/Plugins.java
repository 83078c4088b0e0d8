package io.ottla.mirror.flow.settings;

import io.ottla.parts.plugin.ApiLoader;
import io.ottla.parts.plugin.LendingLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;

/** Creates the classes that a file names. */
public final class Plugins {
    private Plugins() {}

    public static <T> T create(String setting, String className, Class<T> type) {
        try {
            return Class.forName(className, true, Utils.getContextOrKafkaClassLoader())
                    .asSubclass(type)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
            throw new ConfigException(setting + ": cannot create '" + className + "' ("
                    + e.getClass().getSimpleName() + "): name a " + type.getSimpleName()
                    + " in full and put its jar in plugin.path");
        }
    }

    public static <T> T configured(FlowSettings settings, String setting, Class<T> type, Class<? extends T> fallback) {
        T plugin = create(setting, settings.values.getOrDefault(setting, fallback.getName()), type);
        if (plugin instanceof Configurable configurable) {
            configurable.configure(settings.values);
        }
        return plugin;
    }

    /** One class loader for all jars below the listed folders. They see the same libraries as the plugins of Connect. */
    public static URLClassLoader loader(String pluginPath) {
        List<URL> jars = new ArrayList<>();
        for (String folder : MirrorFile.list(pluginPath)) {
            try (var files = Files.walk(Path.of(folder))) {
                for (Path jar : files.filter(file -> file.toString().endsWith(".jar"))
                        .sorted()
                        .toList()) {
                    jars.add(jar.toUri().toURL());
                }
            } catch (IOException | UncheckedIOException e) {
                throw new ConfigException("plugin.path: cannot read " + folder + ": name a folder with jars");
            }
        }
        return new LendingLoader("flow-plugins", jars.toArray(URL[]::new), new ApiLoader());
    }
}
