package io.ottla.console.api;

import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;

/** Reads and checks the parameters of calls. */
final class Parameters {
    private Parameters() {}

    static String required(Call call, String name) {
        return call.query(name).filter(text -> !text.isEmpty()).orElseThrow(() -> refusal(name, "given"));
    }

    /** One of the choices; the first by default. */
    static String choice(Call call, String name, String... choices) {
        String value = call.query(name).orElse(choices[0]);
        if (!List.of(choices).contains(value)) {
            throw refusal(name, "one of " + String.join(", ", choices));
        }
        return value;
    }

    static boolean flag(Call call, String name) {
        return choice(call, name, "false", "true").equals("true");
    }

    static int count(Call call, String name, int fallback, int max) {
        long value = call.queryNumber(name).orElse((long) fallback);
        if (value < 1 || value > max) {
            throw refusal(name, "between 1 and " + max);
        }
        return (int) value;
    }

    /** The offset or the time that goes with a place; 0 if the place needs none. */
    static long at(Call call, String place) {
        if (!place.equals("offset") && !place.equals("timestamp")) {
            return 0;
        }
        return notNegative(call, "at");
    }

    static long notNegative(Call call, String name) {
        return call.queryNumber(name)
                .filter(value -> value >= 0)
                .orElseThrow(() -> refusal(name, "an offset or a time in epoch milliseconds, and not negative"));
    }

    static Predicate<String> search(Call call) {
        String wanted = call.query("search").orElse("").toLowerCase(Locale.ROOT);
        return name -> name.toLowerCase(Locale.ROOT).contains(wanted);
    }

    static String topic(Call call) {
        return call.parameter("topic");
    }

    /** A group's name is in the query, because it may be any text, also one that browsers remove from a path. */
    static String group(Call call) {
        return required(call, "group");
    }

    static Right onTopic(AclOperation operation) {
        return Right.to(operation, call -> AclResource.topic(topic(call)));
    }

    static Right onGroup(AclOperation operation) {
        return Right.to(operation, call -> AclResource.group(group(call)));
    }

    private static HttpError refusal(String name, String rule) {
        return HttpError.of(400, "The query parameter " + name + " must be " + rule);
    }
}
