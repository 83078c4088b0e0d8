package io.ottla.connect.plugin;

import static java.util.Objects.requireNonNull;

import io.ottla.parts.plugin.ServiceFile;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/** Reads service files and class headers from the archives of one plugin. It loads none of their classes. */
final class Archives implements AutoCloseable {
    private static final Pattern VERSIONED_NAME = Pattern.compile("(.+?)-(\\d+\\.\\d.*?)(-[a-z].*)?\\.(?:jar|zip)");
    private static final int MAX_ENTRY_BYTES = 16 << 20;
    private final Path location;
    private final List<JarFile> jars = new ArrayList<>();
    private final Map<String, String> problems = new TreeMap<>();
    private final Map<String, ClassHeader> headers = new HashMap<>();

    private record ClassHeader(boolean instantiable, Set<PluginKind> kinds) {}

    Archives(Path location, Collection<Path> files) {
        this.location = location;
        Map<String, String> versions = new HashMap<>();
        for (Path file : files) {
            try {
                jars.add(new JarFile(file.toFile(), false));
            } catch (IOException e) {
                unreadable(file.toString(), e);
            }
            Matcher name = VERSIONED_NAME.matcher(String.valueOf(file.getFileName()));
            String other = name.matches() ? versions.putIfAbsent(name.group(1), name.group(2)) : null;
            if (other != null && !other.equals(name.group(2))) {
                problems.putIfAbsent(
                        file.toString(), "is in the same plugin as version " + other + "; remove one of them");
            }
        }
    }
    /** The plugins that the service files name (KIP-898). */
    List<PluginInfo> declared() {
        List<PluginInfo> found = new ArrayList<>();
        for (JarFile jar : jars) {
            for (PluginKind kind : PluginKind.values()) {
                JarEntry entry = jar.getJarEntry(kind.serviceFile());
                if (entry == null) {
                    continue;
                }
                try (InputStream in = jar.getInputStream(entry)) {
                    for (String name : ServiceFile.classNames(in)) {
                        JarFile home = jarOf(name.replace('.', '/'));
                        if (home == null) {
                            problems.putIfAbsent(jar.getName(), "declares the missing class " + name + "; add its jar");
                        } else {
                            found.add(new PluginInfo(name, kind, version(home), location));
                        }
                    }
                } catch (IOException e) {
                    unreadable(jar.getName(), e);
                }
            }
        }
        return found;
    }
    /** The plugins whose class name contains the text. */
    List<PluginInfo> search(String text) {
        String part = text.replace('.', '/');
        List<PluginInfo> found = new ArrayList<>();
        for (JarFile jar : jars) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                String file = entry.getName();
                if (file.endsWith(".class") && file.contains(part) && !file.startsWith("META-INF/")) {
                    String name = file.substring(0, file.length() - ".class".length());
                    ClassHeader header = header(name);
                    if (header.instantiable()) {
                        header.kinds()
                                .forEach(kind -> found.add(
                                        new PluginInfo(name.replace('/', '.'), kind, version(jar), location)));
                    }
                }
            }
        }
        return found;
    }

    List<String> problems() {
        return problems.entrySet().stream()
                .map(problem -> problem.getKey() + " " + problem.getValue())
                .toList();
    }

    private ClassHeader header(String name) {
        ClassHeader known = headers.get(name);
        if (known != null) {
            return known;
        }
        Set<PluginKind> kinds = EnumSet.noneOf(PluginKind.class);
        // This entry ends the recursion if the hierarchy has a cycle.
        headers.put(name, new ClassHeader(false, kinds));
        if (name.startsWith("org/apache/kafka/connect/")
                || name.startsWith("org/apache/kafka/common/config/provider/")) {
            kinds.addAll(PluginKind.ofBuiltIn(name.replace('/', '.')));
        }
        JarFile jar = jarOf(name);
        if (jar != null) {
            try (InputStream in = jar.getInputStream(jar.getEntry(name + ".class"))) {
                ClassReader reader = new ClassReader(in.readNBytes(MAX_ENTRY_BYTES));
                Stream.concat(Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                        .forEach(parent -> kinds.addAll(header(parent).kinds()));
                headers.put(
                        name,
                        new ClassHeader(
                                Modifier.isPublic(reader.getAccess()) && !Modifier.isAbstract(reader.getAccess()),
                                kinds));
            } catch (IOException | RuntimeException e) {
                unreadable(jar.getName(), e);
            }
        }
        return requireNonNull(headers.get(name));
    }

    private @Nullable JarFile jarOf(String name) {
        String file = name + ".class";
        return jars.stream()
                .filter(jar -> jar.getEntry(file) != null)
                .findFirst()
                .orElse(null);
    }

    private String version(JarFile jar) {
        try {
            Manifest manifest = jar.getManifest();
            String stated =
                    manifest == null ? null : manifest.getMainAttributes().getValue("Implementation-Version");
            if (stated != null) {
                return stated;
            }
        } catch (IOException e) {
            unreadable(jar.getName(), e);
        }
        Matcher name =
                VERSIONED_NAME.matcher(String.valueOf(Path.of(jar.getName()).getFileName()));
        return name.matches() ? name.group(2) : PluginInfo.NO_VERSION;
    }

    private void unreadable(String file, Exception cause) {
        problems.putIfAbsent(file, "cannot be read (" + cause.getMessage() + "); replace or remove it");
    }

    @Override
    public void close() {
        jars.forEach(jar -> Utils.closeQuietly(jar, jar.getName()));
    }
}
