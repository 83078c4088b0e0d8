package io.ottla.schemas.json;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.JsonText;
import io.ottla.schemas.NamedSchema;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what each reference of a schema means. It may lead into the schema, into one of its references, or to an {@code $id} in
 * those. Nothing is ever fetched or read from a file. One thread.
 */
final class Documents {
    /** Stands for the draft of a schema that names none. It has the keywords of all. */
    static final int ANY_DRAFT = Integer.MAX_VALUE;

    private static final Pattern DRAFT = Pattern.compile("json-schema\\.org/draft[-/](0[3467]|2019|2020)");

    /** The references in their order, then the schema. */
    private final List<Document> documents = new ArrayList<>();

    private final IdentityHashMap<JsonNode, Resource> homes = new IdentityHashMap<>();

    private record Document(String name, JsonNode root, Map<String, JsonNode> byId) {}

    /** A whole document, or a schema with an {@code $id}: what a {@code $ref} is relative to. */
    static final class Resource {
        final JsonNode root;
        final int draft;

        /** The schemas that a {@code $dynamicRef} finds by name. A {@code $recursiveAnchor} has the empty name. */
        final Map<String, JsonNode> dynamicAnchors = new HashMap<>();

        private final Map<String, JsonNode> anchors = new HashMap<>();
        private final Map<String, Optional<JsonNode>> found = new HashMap<>();
        private final String base;
        private final int position;
        private final @Nullable Resource outer;

        private Resource(JsonNode root, String base, int position, int draft, @Nullable Resource outer) {
            this.draft = draft;
            this.root = root;
            this.base = base;
            this.position = position;
            this.outer = outer;
        }
    }

    /** Reads the references, which are in the order of {@link NamedSchema#collect}. */
    Documents(JsonNode schema, List<NamedSchema> references) {
        IdentityHashMap<NamedSchema, Document> read = new IdentityHashMap<>();
        for (NamedSchema reference : references) {
            documents.add(read.computeIfAbsent(reference, one -> read(one.name(), JsonText.parse(one.text()))));
        }
        documents.add(read("", schema));
    }

    private Document read(String name, JsonNode root) {
        Document document = new Document(name, root, new HashMap<>());
        String base = resolved(name, address(id(root)));
        index(root, new Resource(root, base, documents.size(), draft(root, ANY_DRAFT), null), document);
        return document;
    }

    private void index(JsonNode schema, Resource around, Document document) {
        String id = id(schema);
        Resource home = around;
        if (!address(id).isEmpty()) {
            String base = homes.containsKey(around.root) ? resolved(around.base, address(id)) : around.base;
            // An id such as "own.json#name" is only an anchor.
            if (!base.equals(around.base)
                    || (homes.containsKey(around.root) && fragment(id).isEmpty())) {
                home = new Resource(schema, base, around.position, draft(schema, around.draft), around);
            }
            document.byId().putIfAbsent(base, home.root);
        }
        homes.put(schema, home);
        for (String anchor : List.of(fragment(id), text(schema, "$anchor"), text(schema, "$dynamicAnchor"))) {
            home.anchors.putIfAbsent(anchor, schema);
        }
        if (!text(schema, "$dynamicAnchor").isEmpty()
                || schema.path("$recursiveAnchor").booleanValue()) {
            home.dynamicAnchors.putIfAbsent(text(schema, "$dynamicAnchor"), schema);
        }
        Resource inside = home;
        Keywords.eachSubschema(schema, inner -> index(inner, inside, document));
    }

    /** The draft that a schema names, directly or through a schema of schemas among the references. */
    private int draft(JsonNode schema, int inherited) {
        String own = address(text(schema, "$schema"));
        Matcher named = DRAFT.matcher(own);
        if (named.find()) {
            return Math.max(4, Integer.parseInt(named.group(1)));
        }
        return documents.stream()
                .filter(meta -> !own.isEmpty()
                        && meta.root().isObject()
                        && (meta.name().equals(own) || meta.byId().containsKey(own)))
                .map(meta -> home(meta.root()).draft)
                .findFirst()
                .orElse(inherited);
    }

    /** Where a schema stands. It is an object, and part of a document or the result of {@link #resolve}. */
    Resource home(JsonNode schema) {
        return Objects.requireNonNull(homes.get(schema));
    }

    /** Whether a reference is to a schema of schemas, which is known without being among the references. */
    static boolean isMetaSchema(String reference) {
        return address(reference).contains("json-schema.org/");
    }

    static InvalidSchema missing(String reference) {
        String fault =
                address(reference).isEmpty() ? "leads nowhere" : "is neither in the schema nor among its references";
        return new InvalidSchema("reference \"" + reference + "\" " + fault);
    }

    /** Fails for the first reference in a schema that leads nowhere. */
    void requireTargets(JsonNode schema) {
        for (String keyword : Keywords.REFERENCES) {
            String reference = schema.path(keyword).textValue();
            if (reference != null && resolve(reference, schema).isEmpty() && !isMetaSchema(reference)) {
                throw missing(reference);
            }
        }
        Keywords.eachSubschema(schema, this::requireTargets);
    }

    /** What a reference in a schema means; empty if nothing is there. */
    Optional<JsonNode> resolve(String reference, JsonNode schema) {
        Resource from = home(schema);
        Resource outer = from.outer;
        // Until draft 7, a $ref makes the $id beside it void. Some authors rely on that id nevertheless.
        boolean isVoid = from.draft <= 7 && from.root.equals(schema);
        return (isVoid && outer != null ? resolve(reference, outer) : Optional.<JsonNode>empty())
                .or(() -> resolve(reference, from));
    }

    private Optional<JsonNode> resolve(String reference, Resource from) {
        Optional<JsonNode> root = address(reference).isEmpty()
                ? Optional.of(from.root)
                : from.found.computeIfAbsent(reference, _ -> find(reference, from));
        String fragment = fragment(reference);
        return root.map(node -> fragment.isEmpty() || node.isBoolean()
                        ? node
                        : fragment.startsWith("/")
                                ? at(node, fragment)
                                : home(node).anchors.get(fragment))
                .filter(node -> node.isObject() || node.isBoolean());
    }

    /** By an id in the same document, by a reference's name, by an id elsewhere, or by a name that means the same address. */
    private Optional<JsonNode> find(String reference, Resource from) {
        String address = address(reference);
        String absolute = resolved(from.base, address);
        return Optional.ofNullable(documents.get(from.position).byId().get(absolute))
                .or(() -> named(from, name -> name.equals(reference) || name.equals(address)))
                .or(() -> named(from, absolute::equals))
                .or(() -> visible(from)
                        .map(document -> document.byId()
                                .getOrDefault(absolute, document.byId().get(address)))
                        .filter(Objects::nonNull)
                        .findFirst())
                .or(() -> named(from, name -> resolved(from.base, address(name)).equals(absolute)))
                .or(() -> named(from, name -> absolute.endsWith("/" + name) && !isMetaSchema(reference)));
    }

    private Optional<JsonNode> named(Resource from, Predicate<String> wanted) {
        return visible(from)
                .filter(document -> wanted.test(document.name()))
                .map(Document::root)
                .findFirst();
    }

    /** Two documents may use one name for different things. Each means the nearest before it. */
    private Stream<Document> visible(Resource from) {
        return IntStream.rangeClosed(1, documents.size())
                .mapToObj(back -> documents.get(Math.floorMod(from.position - back, documents.size())));
    }

    /** A pointer may lead through keywords that no draft has, such as OpenAPI's {@code components}. */
    private JsonNode at(JsonNode root, String pointer) {
        JsonNode node = root;
        Resource inside = home(root);
        for (JsonPointer at = JsonPointer.compile(pointer); !at.matches(); at = at.tail()) {
            node = node.isArray() ? node.path(at.getMatchingIndex()) : node.path(at.getMatchingProperty());
            inside = node.isObject() ? homes.getOrDefault(node, inside) : inside;
        }
        if (node.isObject() && !homes.containsKey(node)) {
            index(node, inside, documents.get(inside.position));
        }
        return node;
    }

    /** Draft 4 calls it {@code id}. */
    private static String id(JsonNode schema) {
        return text(schema, schema.has("$id") ? "$id" : "id");
    }

    private static String text(JsonNode schema, String keyword) {
        return Objects.toString(schema.path(keyword).textValue(), "");
    }

    private static String address(String reference) {
        return reference.split("#", 2)[0];
    }

    /** What follows the {@code #}, without its escapes. */
    static String fragment(String reference) {
        String fragment = reference.substring(
                Math.min(reference.length(), address(reference).length() + 1));
        try {
            return URLDecoder.decode(fragment.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEscaped) {
            return fragment;
        }
    }

    private static String resolved(String base, String address) {
        try {
            URI from = URI.create(base);
            URI root = from.getAuthority() != null && from.getPath().isEmpty() ? from.resolve("/") : from;
            // Java drops the empty host of file:/// only from some results.
            return address.isEmpty()
                    ? base
                    : root.resolve(address).normalize().toString().replace(":///", ":/");
        } catch (IllegalArgumentException notAnAddress) {
            return address.isEmpty() ? base : address;
        }
    }
}
