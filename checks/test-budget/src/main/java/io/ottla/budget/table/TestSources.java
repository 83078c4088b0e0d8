package io.ottla.budget.table;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The test sources of all modules. */
public record TestSources(List<TestClass> classes) {
    /** Reads those of the checkout in this folder. */
    public static TestSources of(Path root) throws IOException {
        List<Path> folders = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(root.resolve("pom.xml")))
                .results()
                .map(module -> root.resolve(module.group(1) + TestClass.FOLDER))
                .filter(Files::isDirectory)
                .toList();
        List<TestClass> classes = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java"))
                        .sorted()
                        .toList()) {
                    classes.add(new TestClass(root.relativize(file).toString(), Files.readString(file)));
                }
            }
        }
        return new TestSources(classes);
    }

    /** The rows that the table must have, without figures: one for each module, and one for each class with a layer. */
    public List<Cost> unmeasuredRows() {
        return classes.stream()
                .filter(one -> one.layer() != Layer.LONG)
                .map(one -> one.layer() == Layer.UNIT
                        ? Cost.unmeasured(one.module(), Cost.NONE, Layer.UNIT)
                        : Cost.unmeasured(one.name(), one.part(), one.layer()))
                .distinct()
                .toList();
    }
}
