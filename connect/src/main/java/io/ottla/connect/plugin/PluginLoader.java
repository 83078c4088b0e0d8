package io.ottla.connect.plugin;

import io.ottla.parts.plugin.LendingLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads one plugin. Its own classes come first, except for the APIs that it shares with the worker. */
final class PluginLoader extends LendingLoader {
    private static final Logger log = LoggerFactory.getLogger(PluginLoader.class);
    private static final int MAX_DRIVERS = 100;
    private static final Pattern SHARED = Pattern.compile(
            "(java|javax(?!\\.(xml\\.bind|activation)\\.)|org\\.(w3c\\.dom|xml\\.sax|slf4j|apache\\.kafka))\\..*");
    private static final Pattern REPLACEABLE =
            Pattern.compile("org\\.apache\\.kafka\\.(common\\.config\\.provider\\..*|connect\\."
                    + "((transforms|json|file|mirror|converters|connector\\.policy)\\..*|storage\\.(String|SimpleHeader)Converter"
                    // The node has only what MirrorMaker's connectors call of these.
                    + "|runtime\\.ConnectorConfig|util\\.(Callback|KafkaBasedLog|TopicAdmin.*)))");
    private static final Pattern INTERFACES = Pattern.compile(
            ".*\\.(Transformation|Predicate|ConfigProvider|ConnectorClientConfig(OverridePolicy|Request.*))");

    static {
        registerAsParallelCapable();
    }

    private final AtomicBoolean driversLoaded = new AtomicBoolean();

    PluginLoader(PluginFolder folder, ClassLoader shared) {
        super(
                String.valueOf(folder.location().getFileName()),
                folder.archives().keySet().stream().map(PluginLoader::url).toArray(URL[]::new),
                shared);
    }
    /** DriverManager only knows drivers whose classes were initialized. */
    void loadDrivers() {
        if (driversLoaded.get()) {
            return;
        }
        Iterator<Driver> drivers = ServiceLoader.load(Driver.class, this).iterator();
        for (int attempt = 0; attempt < MAX_DRIVERS; attempt++) {
            try {
                if (!drivers.hasNext()) {
                    break;
                }
                drivers.next();
            } catch (ServiceConfigurationError | LinkageError e) {
                log.warn("plugin {}: cannot load a JDBC driver: {}", getName(), e.toString());
            }
        }
        driversLoaded.set(true);
    }

    static boolean isParentFirst(String name) {
        return SHARED.matcher(name).matches()
                && (!REPLACEABLE.matcher(name).matches()
                        || INTERFACES.matcher(name).matches());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            if (isParentFirst(name)) {
                return super.loadClass(name, resolve);
            }
            try {
                return findClass(name);
            } catch (ClassNotFoundException notInPlugin) {
                return getParent().loadClass(name);
            }
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL own = findResource(name);
        return own != null ? own : getParent().getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> found = Collections.list(findResources(name));
        found.addAll(Collections.list(getParent().getResources(name)));
        return Collections.enumeration(found);
    }

    static URL url(Path file) {
        try {
            return file.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
