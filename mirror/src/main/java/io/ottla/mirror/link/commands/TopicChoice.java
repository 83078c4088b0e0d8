package io.ottla.mirror.link.commands;

import java.util.Set;
import java.util.regex.Pattern;

/** The topics of a command: the named ones, or without names those that match the pattern. */
record TopicChoice(Set<String> names, Pattern pattern) {
    /** Whether it is the pattern of {@code --all}. */
    boolean isAll() {
        return names.isEmpty() && pattern.pattern().equals(".*");
    }

    boolean includes(String topic) {
        return names.isEmpty() ? pattern.matcher(topic).matches() : names.contains(topic);
    }
}
