package io.ottla.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;

/** A node as a key. Recursive schemas return to the very same node, and equal nodes may stand in different places. */
record Identity(JsonNode node) {
    @Override
    @SuppressWarnings("ReferenceEquality") // Identity is what is asked for.
    public boolean equals(Object other) {
        return other instanceof Identity that && that.node == node;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(node);
    }
}
