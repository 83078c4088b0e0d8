package io.ottla.mirror.link.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.admin.Link;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * One HTTP request about links, with its parsed body.
 *
 * @param clients the clients with which the request acts on this cluster
 */
record LinkRequest(Call call, JsonNode body, LinkCommands commands, ClusterClients clients) {
    /** Applies the brokers' rule to the HTTP caller, whose address they do not see. */
    void checkTrust(String link, Set<String> changed, Map<String, String> given) {
        Optional<String> reason = commands.node().mirrors().needsTrust(link, changed, given);
        if (reason.isPresent()
                && !Caller.isTrusted(call.request(), commands.node().mirrors()::isNode)) {
            throw HttpError.of(403, reason.get());
        }
    }

    /** A misspelt value is refused, so that it cannot turn a dry run into a real one. */
    static boolean flag(Call call, String name, boolean fallback) {
        String value = call.query(name).orElse(String.valueOf(fallback));
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw HttpError.of(400, "The query parameter " + name + " must be true or false");
        }
        return Boolean.parseBoolean(value);
    }

    boolean isSet(String name) {
        return flag(call, name, false);
    }

    Optional<Duration> millis(String name) {
        return call.query(name).map(value -> {
            if (!value.matches("\\d{1,15}")) {
                throw HttpError.of(400, "The query parameter " + name + " must be a number of milliseconds");
            }
            return Duration.ofMillis(Long.parseLong(value));
        });
    }

    String linkName() {
        return call.parameter("link_name");
    }

    Link link() {
        return commands.target().link(linkName());
    }

    LinkDocuments documents() {
        return new LinkDocuments(call.baseUri(), commands.node().clusterId());
    }

    Optional<String> optional(String field) {
        return body.hasNonNull(field)
                ? Optional.of(required(body, field)).filter(text -> !text.isEmpty())
                : Optional.empty();
    }

    static String required(JsonNode object, String field) {
        if (!object.hasNonNull(field) || !object.path(field).isValueNode()) {
            throw HttpError.of(400, "The request needs the text field " + field);
        }
        return object.path(field).asText();
    }

    /** The elements of an optional array. */
    JsonNode array(String field) {
        if (body.hasNonNull(field) && !body.path(field).isArray()) {
            throw HttpError.of(400, "The field " + field + " must be an array");
        }
        return body.path(field);
    }

    Map<String, String> configs() {
        Map<String, String> values = new HashMap<>();
        array("configs").forEach(entry -> values.put(required(entry, "name"), required(entry, "value")));
        return values;
    }

    TopicChoice choice() {
        Set<String> names = new TreeSet<>();
        array("mirror_topic_names").forEach(name -> names.add(name.asText()));
        Optional<String> pattern = optional("mirror_topic_name_pattern");
        if (names.isEmpty() == pattern.isEmpty()) {
            throw HttpError.of(400, "The request needs either mirror_topic_names or mirror_topic_name_pattern");
        }
        try {
            return new TopicChoice(names, Pattern.compile(pattern.orElse("")));
        } catch (PatternSyntaxException e) {
            throw HttpError.of(400, "mirror_topic_name_pattern is not a regular expression: " + e.getDescription());
        }
    }
}
