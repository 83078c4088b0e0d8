package io.ottla.multinode.layers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds tests that no target runs in full. What a list of the pom takes from one layer it gives to another, so a test can only be
 * lost by its name, its module or its annotations.
 *
 * @param pom the text of the root pom
 * @param makefile the text of the Makefile
 * @param sources the text of each test source, by its path from the root
 */
record TestLayers(String pom, String makefile, Map<String, String> sources) {
    private static final List<String> LISTS = List.of("seeded", "large", "faults", "smoke", "sideBySide");
    private static final String TEST = "@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|ArchTest)\\b";
    private static final Pattern SWITCH = Pattern.compile("(?m)^ *@EnabledIfSystemProperty\\(\\s*named = \"([^\"]+)\"");

    /** One line for each test that would not run, and for each entry of a list that names no test. */
    List<String> problems() {
        Set<String> bases = sources.keySet().stream()
                .filter(path -> has(path, "^ *" + TEST))
                .map(TestLayers::className)
                .collect(Collectors.toSet());
        List<String> problems = new ArrayList<>();
        for (String path : sources.keySet()) {
            if (has(path, "^ *" + TEST) || bases.contains(superclass(path))) {
                problemsOf(path).forEach(problem -> problems.add(path + " " + problem));
            }
        }
        for (String list : LISTS) {
            entries(list)
                    .filter(entry -> sources.keySet().stream().noneMatch(path -> matches(entry, path)))
                    .forEach(
                            entry -> problems.add("tests." + list + " in pom.xml has " + entry + ", which is no test"));
        }
        return problems;
    }

    private List<String> problemsOf(String path) {
        List<String> problems = new ArrayList<>();
        boolean process = path.startsWith("multi-node-tests/") && matches("*IT", path);
        if (!process && !isIn("all", path) && !has(path, "^(public )?(abstract class|interface) ")) {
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
        boolean shortened = has(path, "^ *@Tag\\(\"system\"\\)")
                || has(path, "^import io.ottla.actors.simulation.Seeds;")
                || has(path, "getInteger\\(\"ottla.seeds.percent\"");
        if (shortened && !process && !isIn("seeded", path) && !isIn("faults", path)) {
            problems.add("runs only in part in 'make test': add it to tests.seeded in pom.xml");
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

    private boolean isIn(String list, String path) {
        return entries(list).anyMatch(entry -> matches(entry, path));
    }

    private Stream<String> entries(String list) {
        Matcher found = Pattern.compile("<tests\\." + list + ">([^<]*)<").matcher(pom);
        if (!found.find()) {
            throw new IllegalStateException("pom.xml has no property tests." + list);
        }
        return Stream.of(found.group(1).split(",")).map(String::strip);
    }

    /** An entry is the end of a path, in which a star stands for a part of a name. */
    private static boolean matches(String entry, String path) {
        return path.matches(".*/" + entry.replace("*", "[^/]*") + "\\.java");
    }

    private static String className(String path) {
        return path.substring(path.lastIndexOf('/') + 1, path.length() - ".java".length());
    }
}
