package io.ottla.budget.table;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One source file of a module's tests.
 *
 * @param path its path from the root of the checkout
 * @param source its text
 */
public record TestClass(String path, String source) {
    /** What separates a module's folder from the path of a class. */
    static final String FOLDER = "/src/test/java/";

    private static final String PART = "part:";
    private static final Pattern TAG = Pattern.compile("(?m)^@Tag\\(\"([^\"]+)\"\\)");

    /** A class's name as the table has it. A nested class counts as its outer one. */
    public static String nameOf(String className) {
        return className.replaceFirst("^io\\.ottla\\.", "").replaceFirst("\\$.*", "");
    }

    /** Its name as the table has it. */
    public String name() {
        return nameOf(pathInModule().replaceFirst("\\.java$", "").replace('/', '.'));
    }

    /** Its path below the module's sources, by which Maven chooses it. */
    public String pathInModule() {
        return path.substring(path.indexOf(FOLDER) + FOLDER.length());
    }

    /** The name of its module's row. */
    public String module() {
        return path.substring(0, path.indexOf(FOLDER) + 1);
    }

    /** The parts that its tags name. */
    public List<String> parts() {
        return tags().stream()
                .filter(tag -> tag.startsWith(PART))
                .map(tag -> tag.substring(PART.length()))
                .toList();
    }

    /** Its other tags. */
    public List<String> layerTags() {
        return tags().stream().filter(tag -> !tag.startsWith(PART)).toList();
    }

    /** Its part, or {@link Cost#NONE}. */
    public String part() {
        return parts().stream().findFirst().orElse(Cost.NONE);
    }

    /** Its layer. Like Maven, this ignores a tag that names none. */
    public Layer layer() {
        return layerTags().stream()
                .map(Layer::named)
                .flatMap(Optional::stream)
                .findFirst()
                .orElse(Layer.UNIT);
    }

    private List<String> tags() {
        return TAG.matcher(source).results().map(found -> found.group(1)).toList();
    }
}
