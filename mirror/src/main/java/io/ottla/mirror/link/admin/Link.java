package io.ottla.mirror.link.admin;

import java.util.Map;
import java.util.Set;

/**
 * A link as the cluster's metadata has it.
 *
 * @param values its settings without secrets, and its {@link Notes}
 * @param secrets the names of the hidden settings
 */
public record Link(String name, Map<String, String> values, Set<String> secrets) {
    public String sourceId() {
        return values.getOrDefault(LinkSettings.SOURCE_ID, "");
    }

    /** Whether it mirrors topics that appear at the source. */
    public boolean findsTopics() {
        return Notes.SEARCH_ENDED.read(this).isEmpty();
    }

    public LinkSettings settings() {
        return new LinkSettings(values);
    }
}
