package io.ottla.multinode.release;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Lists the public classes of a library with their public members and supertypes, including inherited ones. */
final class PublicApi {
    private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public [a-z ]*(?:class|interface) ([\\w.$]+)");

    private PublicApi() {}

    /** The names of the classes in a folder of class files. */
    static List<String> classNames(Path classes) throws IOException {
        try (Stream<Path> files = Files.walk(classes)) {
            return files.map(file -> classes.relativize(file).toString())
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.replace(".class", "").replace(File.separatorChar, '.'))
                    .toList();
        }
    }

    /** One line for each thing that a compiled caller can link against. */
    static List<String> of(List<String> classNames, String classPath) throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        List<String> lines = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            for (String name : publicOnes(loader, classNames)) {
                members(loader.loadClass(name)).forEach(member -> lines.add(name + " " + member));
            }
        }
        return lines;
    }

    /** Reads the class files, because a class that is not public may need a library that is gone. */
    private static List<String> publicOnes(URLClassLoader loader, List<String> names) {
        String[] files = names.stream()
                .flatMap(name -> Stream.ofNullable(loader.findResource(name.replace('.', '/') + ".class")))
                .map(URL::toString)
                .toArray(String[]::new);
        StringWriter text = new StringWriter();
        ToolProvider.findFirst("javap").orElseThrow().run(new PrintWriter(text), new PrintWriter(text), files);
        return PUBLIC_TYPE
                .matcher(text.toString())
                .results()
                .map(type -> type.group(1))
                .toList();
    }

    private static List<String> members(Class<?> type) {
        List<String> members = new ArrayList<>(List.of(type.toGenericString()));
        Stream.of(type.getConstructors()).forEach(constructor -> members.add(constructor.toGenericString()));
        Stream.of(type.getFields()).forEach(field -> members.add(field.toGenericString()));
        Stream.of(type.getMethods())
                .forEach(method -> members.add((Modifier.isStatic(method.getModifiers()) ? "static " : "")
                        + method.getReturnType() + " " + method.getName() + List.of(method.getParameterTypes())
                        + List.of(method.getExceptionTypes())));
        // A new abstract method would break the user's implementations.
        members.add("abstract "
                + Stream.of(type.getMethods())
                        .filter(method ->
                                Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null)
                        .count());
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            members.add("is " + at);
            Stream.of(at.getInterfaces()).forEach(implemented -> members.add("is " + implemented));
        }
        return members;
    }
}
