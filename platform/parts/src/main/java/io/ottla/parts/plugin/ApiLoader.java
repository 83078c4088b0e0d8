package io.ottla.parts.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Shows of the node's jar only what Kafka's worker has too: the JDK, Connect's API, Kafka's clients and their libraries.
 * A plugin's library that looks for an optional class must not find one of the node's.
 */
public final class ApiLoader extends ClassLoader {
    private static final String SERVICES = "META-INF/services/";
    private static final Pattern VISIBLE = Pattern.compile("(org[./]apache[./]kafka(?![./]streams[./])|org[./]slf4j"
            + "|com[./]fasterxml[./]jackson[./](core|databind|annotation|datatype[./]jdk8|module[./]blackbird)"
            + "|com[./]github[./]luben[./]zstd|net[./]jpountz|org[./]xerial[./]snappy|org[./]jose4j"
            + "|(javax|jakarta)[./](xml[./]bind|activation)|jakarta[./]ws[./]rs|org[./]apache[./]maven[./]artifact)[./].*"
            + "|kafka/kafka-version\\.properties"
            // The node names these classes in the settings of a task's clients.
            + "|io\\.ottla\\.(keys\\.ReloadingEngines|protocol\\.outbound\\.connection\\.ClusterEngines)");

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader node = ApiLoader.class.getClassLoader();

    /**
     * A parent for the class loaders of plugins. It never asks its own parent for a class or a resource. A service loader does, and
     * finds there the JDK's providers that the platform loader lacks, such as those of {@code RandomGenerator}.
     */
    public ApiLoader() {
        super("connect-api", getSystemClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return (VISIBLE.matcher(name).matches() ? node : getPlatformClassLoader()).loadClass(name);
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL ofJdk = getPlatformClassLoader().getResource(name);
        return ofJdk == null ? findResource(name) : ofJdk;
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> found = Collections.list(getPlatformClassLoader().getResources(name));
        found.addAll(Collections.list(findResources(name)));
        return Collections.enumeration(found);
    }

    @Override
    protected @Nullable URL findResource(String name) {
        URL found = node.getResource(name);
        return found != null && isVisible(name, found) ? found : null;
    }

    @Override
    protected Enumeration<URL> findResources(String name) throws IOException {
        List<URL> found = Collections.list(node.getResources(name));
        found.removeIf(resource -> !isVisible(name, resource));
        return Collections.enumeration(found);
    }

    /** A service file that names a hidden class would fail every search for that service. */
    private static boolean isVisible(String name, URL resource) {
        if (!name.startsWith(SERVICES)) {
            return VISIBLE.matcher(name).matches();
        }
        try (InputStream in = resource.openStream()) {
            return ServiceFile.classNames(in).stream().allMatch(VISIBLE.asMatchPredicate());
        } catch (IOException unreadable) {
            return false;
        }
    }
}
