package io.ottla.schemas.json;

import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the text of a reference for a validator, which has resolved the reference's name against an {@code $id}. */
public final class ReferenceNames {
    private ReferenceNames() {}

    /** The text with this very name, or else with the longest name that the address ends in; null if there is none. */
    public static @Nullable String textAt(String address, Map<String, String> textsByName) {
        return textsByName.entrySet().stream()
                .filter(text -> address.equals(text.getKey()) || address.endsWith("/" + text.getKey()))
                .max(Comparator.comparingInt(text -> text.getKey().length()))
                .map(Map.Entry::getValue)
                .orElse(null);
    }
}
