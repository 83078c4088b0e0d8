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
import java.util.function.Predicate;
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

    /**
     * One line for each thing that a compiled caller can link against, sorted. What the classes inherit from the JDK and from other
     * libraries is left out, because it differs between their versions. The lines of the supertypes stand for it.
     */
    static List<String> promisedBy(List<String> classNames, String classPath) throws Exception {
        return of(
                classNames,
                classPath,
                type -> classNames.contains(type.getName()) || type.getName().startsWith("io.ottla."));
    }

    /** The lines of {@link #promisedBy}, and those of all that is inherited. */
    static List<String> offeredBy(List<String> classNames, String classPath) throws Exception {
        return of(classNames, classPath, type -> true);
    }

    private static List<String> of(List<String> classNames, String classPath, Predicate<Class<?>> counts)
            throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        List<String> lines = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            for (String name : publicOnes(loader, classNames)) {
                members(loader.loadClass(name), counts).forEach(member -> lines.add(name + " " + member));
            }
        }
        return lines.stream().sorted().distinct().toList();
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

    private static List<String> members(Class<?> type, Predicate<Class<?>> counts) {
        // Newer JDKs also print whether a class is sealed.
        List<String> members = new ArrayList<>(List.of(type.toGenericString().replaceFirst("(non-)?sealed ", "")));
        Stream.of(type.getConstructors()).forEach(constructor -> members.add(constructor.toGenericString()));
        Stream.of(type.getFields())
                .filter(field -> counts.test(field.getDeclaringClass()))
                .forEach(field -> members.add(field.toGenericString()));
        Stream.of(type.getMethods())
                .filter(method -> counts.test(method.getDeclaringClass()))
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
            if (!counts.test(at)) {
                break;
            }
            Stream.of(at.getInterfaces()).forEach(implemented -> members.add("is " + implemented));
        }
        return members;
    }
}
