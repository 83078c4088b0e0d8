package io.ottla.server.cli.apply.files;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.options.Proposals;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * A node of a YAML file. No object is constructed from it, and a scalar is the text that was typed. Every method may throw a {@link Mistake}.
 *
 * @param name its key, for messages
 * @param place the file, and the line of its key
 */
record Yaml(Node node, String name, String place, References references) {
    private static final Set<Tag> TAGS =
            Set.of(Tag.MAP, Tag.SEQ, Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL, Tag.ENV_TAG);

    /** The documents of a file. */
    static List<Yaml> documents(Path file, Map<String, String> environment) {
        // Aliases are never expanded beyond the few levels that the format has. TextFiles bounds the size.
        LoadSettings settings = LoadSettings.builder()
                .setSchema(new CoreSchema())
                .setCodePointLimit(Integer.MAX_VALUE)
                .setMaxAliasesForCollections(Integer.MAX_VALUE)
                .build();
        References references = new References(environment, file);
        List<Yaml> documents = new ArrayList<>();
        try {
            String text = TextFiles.read(file);
            if (text.isBlank()) {
                throw new Mistake(
                        file.toString(), "it is empty, as after a failed export; delete it, or write {} into it");
            }
            new Compose(settings)
                    .composeAllFromString(text)
                    .forEach(root ->
                            documents.add(new Yaml(root, "a file", place(file, root.getStartMark()), references)));
        } catch (IOException e) {
            throw new Mistake(FailureMessages.of(e));
        } catch (MarkedYamlEngineException e) {
            // The library's own message quotes the line, which may have a secret.
            throw new Mistake(place(file, e.getProblemMark()), "this is not YAML: " + e.getProblem() + advice(e));
        } catch (YamlEngineException e) {
            throw new Mistake(file.toString(), "this is not YAML: " + e.getMessage());
        } catch (StackOverflowError e) {
            throw new Mistake(file.toString(), "it is nested too deeply");
        }
        return documents;
    }

    private static String advice(MarkedYamlEngineException failure) {
        String context = String.valueOf(failure.getContext());
        return context.contains("alias") || context.contains("flow")
                ? "; put quotes around a value with * or ${...}"
                : "";
    }

    private static String place(Path file, Optional<Mark> mark) {
        return file + mark.map(at -> ":" + (at.getLine() + 1)).orElse("");
    }

    Mistake mistake(String what) {
        return new Mistake(place, what);
    }

    /** Runs a parser of the command line, and gives its refusal this place. */
    <T> T parse(Function<String, T> parser) {
        try {
            return parser.apply(text());
        } catch (InvalidChoiceException e) {
            throw mistake(String.valueOf(e.getMessage()));
        }
    }

    /** A single value, with its references replaced. */
    String text() {
        return references.resolve(typed(), place);
    }

    boolean hasReference() {
        return References.occurIn(typed());
    }

    private String typed() {
        if (!(checked() instanceof ScalarNode scalar)) {
            throw mistake(name + " takes a single value; put quotes around one that begins with [ or {");
        }
        if (scalar.isPlain() && scalar.getValue().isEmpty()) {
            throw mistake(name + " has no value; write '' for an empty one");
        }
        return scalar.getValue();
    }

    boolean flag() {
        if (!text().matches("(?i)true|false")) {
            throw mistake(name + " is true or false, not '" + text() + "'");
        }
        return Boolean.parseBoolean(text());
    }

    int number(int most) {
        String text = text().strip();
        if (!text.matches("\\d{1,10}") || Long.parseLong(text) < 1 || Long.parseLong(text) > most) {
            throw mistake(name + " takes a number from 1 to " + most + ", not '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    /** The elements of a list. Anything else is a list of one. */
    List<Yaml> list() {
        if (!(checked() instanceof SequenceNode sequence)) {
            return isEmpty() ? List.of() : List.of(this);
        }
        return sequence.getValue().stream()
                .map(element -> child(element, name, element))
                .toList();
    }

    /** The entries of a map, in their order. */
    Map<String, Yaml> map() {
        if (!(checked() instanceof MappingNode mapping)) {
            if (isEmpty()) {
                return Map.of();
            }
            throw mistake(name + " takes lines of the form 'name: value'");
        }
        Map<String, Yaml> entries = new LinkedHashMap<>();
        for (NodeTuple entry : mapping.getValue()) {
            Yaml key = child(entry.getKeyNode(), "a name", entry.getKeyNode());
            String text = key.text();
            Yaml earlier = entries.put(text, child(entry.getValueNode(), text, key.node));
            if (earlier != null || text.isEmpty()) {
                throw key.mistake(earlier == null ? "a name is empty" : text + " stands twice; see " + earlier.place);
            }
        }
        return entries;
    }

    /** The entries of a map that may have only these keys. */
    Map<String, Yaml> map(Collection<String> keys) {
        Map<String, Yaml> entries = map();
        entries.values().forEach(entry -> entry.requireAmong(entry.name, keys, "key"));
        return entries;
    }

    void requireAmong(String word, Collection<String> known, String noun) {
        if (!known.contains(word)) {
            throw mistake("unknown " + noun + " '" + word + "'; "
                    + Proposals.nearest(known, word)
                            .map(near -> "did you mean '" + near + "'?")
                            .orElseGet(() -> "known are " + String.join(", ", known)));
        }
    }

    private boolean isEmpty() {
        return node.getTag().equals(Tag.NULL);
    }

    private Node checked() {
        if (!TAGS.contains(node.getTag())) {
            throw mistake(name + " has a YAML tag; put quotes around a value that begins with !");
        }
        return node;
    }

    private Yaml child(Node child, String childName, Node at) {
        return new Yaml(child, childName, place(references.file(), at.getStartMark()), references);
    }
}
