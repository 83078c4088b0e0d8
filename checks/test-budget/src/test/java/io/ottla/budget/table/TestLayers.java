package io.ottla.budget.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds tests that no target runs in full. A test can be lost by its name, its module or its annotations.
 *
 * @param guide the text of CONTRIBUTING.md, which lists the parts
 * @param makefile the text of the Makefile
 * @param sources the text of each test source, by its path from the root
 */
record TestLayers(String guide, String makefile, Map<String, String> sources) {
    private static final Set<String> LAYERS = Set.of("smoke", "nodes", "seeded", "system", "faults", "long");
    private static final String TEST = "@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|ArchTest)\\b";
    private static final Pattern HAS_TESTS = Pattern.compile("(?m)^ *" + TEST);
    private static final Pattern SWITCH = Pattern.compile("(?m)^ *@EnabledIfSystemProperty\\(\\s*named = \"([^\"]+)\"");

    /** One line for each test that would not run. */
    List<String> problems() {
        Set<String> bases = sources.keySet().stream()
                .filter(path -> HAS_TESTS.matcher(sources.get(path)).find())
                .map(TestLayers::className)
                .collect(Collectors.toSet());
        List<String> problems = new ArrayList<>();
        for (String path : sources.keySet()) {
            if (HAS_TESTS.matcher(sources.get(path)).find() || bases.contains(superclass(path))) {
                problemsOf(path).forEach(problem -> problems.add(path + " " + problem));
            }
        }
        return problems;
    }

    private List<String> problemsOf(String path) {
        List<String> problems = new ArrayList<>();
        boolean process = path.startsWith("multi-node-tests/") && path.endsWith("IT.java");
        boolean named = process || path.matches(".*(Test|Properties|Simulation)\\.java");
        if (!named && !has(path, "^(public )?(abstract class|interface) ")) {
            problems.add("has a name that no target runs: use *Test, or *IT in multi-node-tests");
        }
        if (has(path, "^ *@Disabled\\b")) {
            problems.add("is disabled: repair or delete it");
        }
        if (has(path, "^ {8}" + TEST) && !has(path, "^ *@Nested\\b")) {
            problems.add("has tests in a nested class: add @Nested");
        }
        SWITCH.matcher(sources.get(path))
                .results()
                .map(found -> found.group(1))
                .filter(property -> !makefile.contains("-D" + property + "="))
                .forEach(property -> problems.add("needs " + property + ": set it in a target of the Makefile"));
        problems.addAll(problemsOfTags(path, process));
        return problems;
    }

    private List<String> problemsOfTags(String path, boolean process) {
        TestClass tagged = new TestClass(path, sources.get(path));
        List<String> parts = tagged.parts();
        List<String> layers = tagged.layerTags();
        List<String> problems = new ArrayList<>();
        if (layers.size() > 1 || !LAYERS.containsAll(layers) || (process && layers.isEmpty())) {
            problems.add("needs one layer as its tag, of " + LAYERS);
        }
        boolean hasKnownPart = parts.size() == 1 && guide.contains("| `part:" + parts.get(0) + "` |");
        if (layers.size() + parts.size() > 0 && !hasKnownPart) {
            problems.add("needs one part as its tag, of those in CONTRIBUTING.md");
        }
        if (has(path, "^ +@Tag\\(\"(?!long)")) {
            problems.add("has a method with another tag than \"long\": tag the class");
        }
        return problems;
    }

    private boolean has(String path, String regex) {
        return Pattern.compile(regex, Pattern.MULTILINE)
                .matcher(sources.get(path))
                .find();
    }

    private String superclass(String path) {
        Matcher found =
                Pattern.compile("class " + className(path) + " extends (\\w+)").matcher(sources.get(path));
        return found.find() ? found.group(1) : "";
    }

    private static String className(String path) {
        return path.substring(path.lastIndexOf('/') + 1, path.length() - ".java".length());
    }
}
