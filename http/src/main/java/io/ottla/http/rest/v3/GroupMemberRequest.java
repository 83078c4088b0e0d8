package io.ottla.http.rest.v3;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.format.Scalars;
import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberSettings;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Parses the request that creates a group member. */
final class GroupMemberRequest {

    private GroupMemberRequest() {}

    static MemberSettings settings(JsonNode body) {
        Map<String, String> consumer = new HashMap<>();
        // A member that begins reads what is there, unless it is told otherwise: what was sent before it came is not
        // lost.
        consumer.put(
                "auto.offset.reset",
                oneOf(body, "auto_offset_reset", "earliest", Set.of("earliest", "latest", "none")));
        consumer.put(
                "isolation.level",
                oneOf(body, "isolation_level", "read_committed", Set.of("read_committed", "read_uncommitted")));
        consumer.put("group.protocol", oneOf(body, "group_protocol", "classic", Set.of("classic", "consumer")));
        return new MemberSettings("", Fields.flag(body, "auto_commit"), 1, 0, consumer);
    }

    /** The topics that it names; empty if there are none. */
    static Optional<Interest> topics(JsonNode body) {
        List<String> topics = new ArrayList<>();
        for (JsonNode topic : Fields.list(body, "topics")) {
            if (Scalars.text(topic).orElse("").isBlank()) {
                throw HttpError.of(400, "The field topics must be a list of names");
            }
            topics.add(topic.asText());
        }
        return topics.isEmpty() ? Optional.empty() : Optional.of(new Interest.Topics(topics));
    }

    static Interest interest(JsonNode body) {
        return topics(body).orElseGet(() -> matching(body));
    }

    private static Interest matching(JsonNode body) {
        String pattern = Fields.text(body, "topic_pattern").orElseThrow(() -> Fields.missing("topics"));
        try {
            return new Interest.Matching(Pattern.compile(pattern).pattern());
        } catch (PatternSyntaxException e) {
            throw HttpError.of(400, "The field topic_pattern is not a regular expression");
        }
    }

    private static String oneOf(JsonNode body, String field, String otherwise, Set<String> values) {
        String value = Fields.text(body, field).orElse(otherwise);
        if (!values.contains(value)) {
            throw HttpError.of(400, "The field " + field + " must be one of " + String.join(", ", values));
        }
        return value;
    }
}
