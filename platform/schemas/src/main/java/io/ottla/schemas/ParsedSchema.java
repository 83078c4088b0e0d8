package io.ottla.schemas;

import java.util.List;

/** A parsed schema with its references resolved. Immutable. */
public interface ParsedSchema {
    /** Its language. */
    SchemaType type();

    /** The text without layout and comments. */
    String canonicalText();

    /** The canonical text with unordered elements sorted. */
    String normalizedText();

    /** A text that is equal for two schemas exactly if a lookup of one should find the other. */
    default String identity() {
        return canonicalText();
    }

    /** Like {@link #identity}, but for a lookup that normalizes. Another registry may have normalized the stored text in another way. */
    default String normalizedIdentity() {
        return identity();
    }

    /** The field names of the top-level record, object or messages. */
    List<String> topLevelFields();

    /**
     * The text in a form that a client asked for.
     *
     * @param format such as {@code resolved} or {@code serialized}; the canonical text for one that the language does not know
     */
    String formatted(String format);

    /** The places of the text that carry tags, and which. */
    List<Tagged> tagged();

    /**
     * The text with other tags.
     *
     * @throws InvalidSchema if the change names a place that is not there
     */
    String retagged(TagChange change);

    /**
     * Why data written with the other schema cannot be read with this one; empty when it can.
     *
     * @param writer of the same language
     */
    List<Incompatibility> whyItCannotRead(ParsedSchema writer);

    /** As {@link #whyItCannotRead} under the compatibility policy LENIENT, which only affects JSON Schema. */
    default List<Incompatibility> whyItCannotReadLeniently(ParsedSchema writer) {
        return whyItCannotRead(writer);
    }
}
