package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Joins a schema and its references into the one document that the comparison, the samples and the validators read. So all of them
 * take a reference to mean the same, and none of them looks for an address.
 *
 * <pre>{"$schema": …, "$ref": "#/definitions/0", "definitions": [the schema, a target of a reference, …]}</pre>
 *
 * <p>The document has no ids, anchors or dynamic references, and no keywords that their draft ignores. It shares nodes, and is never changed.
 */
final class Linker {
    /** What a reference begins with. The targets are a list, because validators compile all members of an object at once. */
    static final String TARGET = "#/definitions/";

    /** What a reference that leads nowhere begins with. It fails only for the values that reach it. */
    static final String MISSING = "missing:";

    /** What else the readers use, with the first draft that has it. A validator warns of a keyword that it does not know. */
    private static final Map<String, Integer> REMARKS =
            Map.of("default", 4, "connect.type", 4, "examples", 6, "contentEncoding", 7, "contentMediaType", 7);

    private static final Pattern KNOWN_META_SCHEMA = Pattern.compile(
            "https?://json-schema\\.org/(draft-0[467]/schema|draft/(2019-09|2020-12)/(schema|meta/[a-z-]+))(#[\\w/$]*)?");
    private static final int MAX_DYNAMIC_COPIES = 100_000;

    private final Documents documents;
    private final int draft;
    private final Map<Placed, Integer> numbers = new HashMap<>();
    private final List<Placed> targets = new ArrayList<>();
    private final Map<Placed, JsonNode> copies = new HashMap<>();
    private final Set<Identity> copied = new HashSet<>();

    /** A schema with the dynamic anchors on the way to it. The outermost of each name counts. */
    private record Placed(Identity schema, Map<String, Identity> scope) {}

    private Linker(Documents documents, int draft) {
        this.documents = documents;
        this.draft = draft;
    }

    static JsonNode link(JsonNode schema, Documents documents) {
        Linker linker = new Linker(documents, documents.home(schema).draft);
        ObjectNode linked = JsonText.object().put("$schema", dialect(linker.draft));
        linked.put("$ref", linker.target(schema, Map.of()));
        ArrayNode definitions = linked.putArray("definitions");
        while (definitions.size() < linker.targets.size()) {
            Placed next = linker.targets.get(definitions.size());
            definitions.add(linker.copy(next.schema().node(), next.scope()));
        }
        return linked;
    }

    /** Each schema in a linked document, once. */
    static List<JsonNode> parts(JsonNode linked) {
        List<JsonNode> parts = new ArrayList<>();
        Set<Identity> seen = new HashSet<>();
        Consumer<JsonNode> add = part -> {
            if (seen.add(new Identity(part))) {
                parts.add(part);
            }
        };
        linked.path("definitions").forEach(add);
        for (int next = 0; next < parts.size(); next++) {
            Keywords.eachSubschema(parts.get(next), add);
        }
        return parts;
    }

    /** Values are checked by draft 7 if a schema names no draft, as in Confluent's serializers. */
    private static String dialect(int draft) {
        return switch (draft) {
            case 2019 -> "https://json-schema.org/draft/2019-09/schema";
            case 2020 -> "https://json-schema.org/draft/2020-12/schema";
            default -> "http://json-schema.org/draft-0" + Math.min(draft, 7) + "/schema#";
        };
    }

    private String target(JsonNode schema, Map<String, Identity> scope) {
        return TARGET
                + numbers.computeIfAbsent(new Placed(new Identity(schema), scope), added -> {
                    targets.add(added);
                    return targets.size() - 1;
                });
    }

    private JsonNode copy(JsonNode schema, Map<String, Identity> outer) {
        if (!schema.isObject()) {
            return schema.isBoolean() ? schema : BooleanNode.TRUE;
        }
        Documents.Resource home = documents.home(schema);
        Map<String, Identity> scope = entered(outer, home);
        Placed placed = new Placed(new Identity(schema), scope);
        if (copies.containsKey(placed)) {
            return copies.get(placed);
        }
        ObjectNode copy = JsonText.object();
        copies.put(placed, copy);
        copied.add(placed.schema());
        if (copies.size() - copied.size() > MAX_DYNAMIC_COPIES) {
            throw new InvalidSchema("its dynamic anchors give its parts more than " + MAX_DYNAMIC_COPIES + " meanings");
        }
        if (!dialect(home.draft).equals(dialect(draft)) || (schema.has("$schema") && home.root.equals(schema))) {
            copy.put("$schema", dialect(home.draft));
        }
        // Until draft 7, nothing counts beside a $ref.
        boolean alone = home.draft <= 7 && schema.path("$ref").isTextual();
        schema.forEachEntry((name, value) -> {
            if ((REMARKS.containsKey(name) && REMARKS.get(name) <= home.draft)
                    || (!alone && Keywords.applies(name, value, home.draft))) {
                copy.set(name, Keywords.mapped(name, value, "", (inner, at) -> copy(inner, scope)));
            }
        });
        for (String keyword : Keywords.REFERENCES) {
            if (schema.path(keyword).isTextual() && (keyword.equals("$ref") || home.draft > 7)) {
                boolean isFirst = keyword.equals("$ref") || (home.draft != Documents.ANY_DRAFT && !copy.has("$ref"));
                (isFirst ? copy : copy.withArrayProperty("allOf").addObject())
                        .put("$ref", reference(schema, keyword, scope));
            }
        }
        return copy;
    }

    private static Map<String, Identity> entered(Map<String, Identity> outer, Documents.Resource resource) {
        if (outer.keySet().containsAll(resource.dynamicAnchors.keySet())) {
            return outer;
        }
        Map<String, Identity> scope = new HashMap<>(outer);
        resource.dynamicAnchors.forEach((name, schema) -> scope.putIfAbsent(name, new Identity(schema)));
        return scope;
    }

    private String reference(JsonNode schema, String keyword, Map<String, Identity> scope) {
        String reference = schema.path(keyword).asText();
        JsonNode target = documents.resolve(reference, schema).orElse(null);
        if (target == null) {
            return KNOWN_META_SCHEMA.matcher(reference).matches()
                    ? reference
                    : Documents.isMetaSchema(reference)
                            ? target(BooleanNode.TRUE, scope)
                            : MISSING + URLEncoder.encode(reference, StandardCharsets.UTF_8);
        }
        String anchor = Documents.fragment(reference);
        boolean isDynamic = keyword.equals("$dynamicRef")
                ? anchor.equals(target.path("$dynamicAnchor").textValue())
                : keyword.equals("$recursiveRef")
                        && target.path("$recursiveAnchor").booleanValue();
        Identity outermost = isDynamic ? scope.get(anchor) : null;
        return target(outermost == null ? target : outermost.node(), scope);
    }
}
