package io.ottla.streams.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares public signatures with the published jars. */
class SignaturesTest {
    @Test
    void nothingIsMissing() throws Exception {
        Set<String> missing = new TreeSet<>();
        try (Published published = new Published()) {
            for (String artifact : List.of("streams", "streams-test-utils")) {
                try (JarFile jar = new JarFile(Published.path(artifact).toFile())) {
                    for (var entry : Collections.list(jar.entries())) {
                        String name = entry.getName();
                        if (name.endsWith(".class") && !name.contains("/internals/")) {
                            missing.addAll(missingOf(published.loadClass(
                                    name.replace(".class", "").replace('/', '.'))));
                        }
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    private static List<String> missingOf(Class<?> type) {
        if (!Modifier.isPublic(type.getModifiers())) {
            return List.of();
        }
        try {
            List<String> ours = members(Class.forName(type.getName()));
            return members(type).stream()
                    .filter(member -> !ours.contains(member))
                    .map(member -> type.getName() + " " + member)
                    .toList();
        } catch (ClassNotFoundException e) {
            return List.of(type.getName());
        }
    }

    private static List<String> members(Class<?> type) {
        return Stream.<java.lang.reflect.AccessibleObject[]>of(
                        type.getMethods(), type.getConstructors(), type.getFields())
                .flatMap(Arrays::stream)
                .map(member -> member.toString()
                        .replaceAll(" throws .*|\\b(abstract|default|final|synchronized|native) ", "")
                        .replaceFirst("[\\w.$]+\\.([\\w$]+(\\(|$))", "$1"))
                .filter(member -> !member.matches(".* (equals|hashCode|toString)\\(.*"))
                .toList();
    }
}
