package io.ottla.console;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The libraries that come as ES modules. They import each other by package name. A browser resolves those only through an inline
 * import map, which the content policy forbids. So they are served from one folder, with their imports turned into its file names.
 */
final class LibraryModules {
    private static final Pattern IMPORT = Pattern.compile("(?m)^(import .* from )'@?([\\w/-]+)';");

    /** The served names have no version, so a cached module never imports a file that an upgrade has removed. */
    private static final Map<String, String> FILES = Map.ofEntries(
            Map.entry("modules/codemirror__commands.js", "codemirror__commands/6.10.4/dist/index.js"),
            Map.entry("modules/codemirror__language.js", "codemirror__language/6.12.4/dist/index.js"),
            Map.entry("modules/codemirror__state.js", "codemirror__state/6.7.1/dist/index.js"),
            Map.entry("modules/codemirror__view.js", "codemirror__view/6.43.7/dist/index.js"),
            Map.entry("modules/crelt.js", "crelt/1.0.7/index.js"),
            Map.entry("modules/lezer__common.js", "lezer__common/1.5.2/dist/index.js"),
            Map.entry("modules/lezer__highlight.js", "lezer__highlight/1.2.3/dist/index.js"),
            Map.entry("modules/marijn__find-cluster-break.js", "marijn__find-cluster-break/1.0.3/src/index.js"),
            Map.entry("modules/style-mod.js", "style-mod/4.1.3/src/style-mod.js"),
            Map.entry("modules/w3c-keyname.js", "w3c-keyname/2.2.8/index.js"),
            Map.entry("modules/mode-javascript.js", "codemirror__legacy-modes/6.5.1/mode/javascript.js"),
            Map.entry("modules/mode-properties.js", "codemirror__legacy-modes/6.5.1/mode/properties.js"),
            Map.entry("modules/mode-protobuf.js", "codemirror__legacy-modes/6.5.1/mode/protobuf.js"));

    private LibraryModules() {}

    /** The file among the WebJars that has a module. */
    static Optional<String> find(String name) {
        return Optional.ofNullable(FILES.get(name)).map(file -> "webjars/" + file);
    }

    /** A module's text as it is served. */
    static String linked(String source) {
        return IMPORT.matcher(source)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) + "'./" + found.group(2).replace("/", "__") + ".js';"));
    }
}
