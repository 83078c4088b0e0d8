package io.ottla.streamsnode.launch;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** A plain, shaded or Spring Boot jar with its main method. No code of the jar has run yet. */
record ApplicationJar(ClassLoader loader, Method main) {

    static ApplicationJar open(Path file, Optional<String> mainClass, Path workFolder) {
        try (JarFile jar = new JarFile(file.toFile())) {
            Attributes manifest = Objects.requireNonNullElse(jar.getManifest(), new Manifest())
                    .getMainAttributes();
            String name = mainClass
                    .or(() -> Optional.ofNullable(manifest.getValue("Start-Class")))
                    .or(() -> Optional.ofNullable(manifest.getValue("Main-Class")))
                    .orElseThrow(() -> new LaunchException("its manifest has no Main-Class; name one with --class"));
            if (name.equals("io.quarkus.bootstrap.runner.QuarkusEntryPoint")) {
                throw new LaunchException("Quarkus' launcher would load the bundled Kafka Streams;"
                        + " build it with quarkus.package.jar.type=uber-jar");
            }
            List<URL> classPath = new ArrayList<>(List.of(file.toUri().toURL()));
            classPath.addAll(BootArchive.unpack(jar, workFolder));
            ClassLoader loader = new ApplicationLoader(classPath);
            return new ApplicationJar(loader, findMain(loader, name));
        } catch (IOException e) {
            throw new LaunchException("cannot read it as a jar (" + e + "); check the path", e);
        }
    }

    private static Method findMain(ClassLoader loader, String name) {
        try {
            Method main = mainOf(loader.loadClass(name));
            if (!Modifier.isStatic(main.getModifiers())) {
                throw new NoSuchMethodException(name);
            }
            main.setAccessible(true);
            return main;
        } catch (ClassNotFoundException | NoSuchMethodException e) {
            throw new LaunchException(
                    "it has no class " + name + " with a static main(String[]); name one with --class", e);
        } catch (LinkageError e) {
            throw new LaunchException(
                    "cannot load " + name + " (" + e + "); bundle its libraries, and check JAVA_HOME", e);
        }
    }

    private static Method mainOf(Class<?> type) throws NoSuchMethodException {
        try {
            return type.getMethod("main", String[].class);
        } catch (NoSuchMethodException notPublic) {
            return type.getDeclaredMethod("main", String[].class);
        }
    }
}
