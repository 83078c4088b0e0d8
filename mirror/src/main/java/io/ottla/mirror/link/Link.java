package io.ottla.mirror.link;

import java.util.Map;
import java.util.Set;

/**
 * A link as the cluster's metadata has it.
 *
 * @param values its settings without secrets, and its {@link Notes}
 * @param secrets the names of the hidden settings
 */
record Link(String name, Map<String, String> values, Set<String> secrets) {
    String sourceId() {
        return values.getOrDefault(LinkSettings.SOURCE_ID, "");
    }

    /** Whether it mirrors topics that appear at the source. */
    boolean findsTopics() {
        return Notes.SEARCH_ENDED.read(this).isEmpty();
    }

    LinkSettings settings() {
        return new LinkSettings(values);
    }
}
