package io.ottla.actors.controller.state;

import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.Links;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** The entries of a change to a link or mirror. A missing or malformed one rejects the command. */
record LinkArguments(Map<String, Optional<String>> values) {
    static CommandRejectedException invalid(String message) {
        return new CommandRejectedException(Errors.INVALID_REQUEST, message);
    }

    Optional<String> find(String name) {
        return values.getOrDefault(name, Optional.empty());
    }

    /** The request's action; rejects the command if it is none of these. */
    <A extends Enum<A>> A action(A[] known, String subject) {
        List<String> names = Arrays.stream(known)
                .map(action -> action.name().toLowerCase(Locale.ROOT))
                .toList();
        int index = names.indexOf(text(Links.ACTION));
        if (index < 0) {
            throw invalid(
                    "Unknown action for a " + subject + ". Use " + String.join(", ", names.subList(0, names.size() - 1))
                            + " or " + names.get(names.size() - 1) + ".");
        }
        return known[index];
    }

    String text(String name) {
        return find(name)
                .filter(value -> !value.isBlank())
                .orElseThrow(() -> invalid("'" + name + "' is missing. Give it a value."));
    }

    long offset(String name) {
        return Long.parseLong(digits(name, 18));
    }

    int count(String name) {
        return Integer.parseInt(digits(name, 9));
    }

    private String digits(String name, int most) {
        String value = text(name);
        if (value.length() > most || !value.chars().allMatch(digit -> digit >= '0' && digit <= '9')) {
            throw invalid("'" + name + "' must be a non-negative number of at most " + most + " digits.");
        }
        return value;
    }

    Uuid sourceTopicId() {
        try {
            return find("source.topic.id").map(Uuid::fromString).orElse(Uuid.ZERO_UUID);
        } catch (IllegalArgumentException malformed) {
            throw invalid("'source.topic.id' is not a topic id. Give the id that the source reports.");
        }
    }

    Map<String, String> topicSettings() {
        Map<String, String> settings = new HashMap<>();
        values.forEach((name, value) -> {
            if (name.startsWith(Links.TOPIC_SETTING) && value.isPresent()) {
                settings.put(name.substring(Links.TOPIC_SETTING.length()), value.get());
            }
        });
        TopicSettings.findFault(settings).ifPresent(fault -> {
            throw new CommandRejectedException(Errors.INVALID_CONFIG, fault);
        });
        return settings;
    }
}
