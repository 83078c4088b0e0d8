package io.ottla.http.rest.v3;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.format.Scalars;
import io.ottla.web.endpoint.HttpError;
import java.util.Optional;

/** Reads fields of a request's body; what has the wrong type is refused with 400. */
final class Fields {
    private Fields() {}

    static Optional<String> text(JsonNode object, String name) {
        JsonNode field = object.path(name);
        return Scalars.isAbsent(field)
                ? Optional.empty()
                : Optional.of(Scalars.text(field).orElseThrow(() -> mustBe(name, "a string")));
    }

    static String requiredText(JsonNode object, String name) {
        return text(object, name).orElseThrow(() -> missing(name));
    }

    static Optional<Integer> number(JsonNode object, String name) {
        JsonNode field = object.path(name);
        return Scalars.isBlank(field)
                ? Optional.empty()
                : Optional.of(Scalars.intValue(field).orElseThrow(() -> mustBe(name, "a whole number")));
    }

    static long offset(JsonNode object) {
        return Scalars.longValue(object.path("offset"))
                .filter(offset -> offset >= 0)
                .orElseThrow(() -> mustBe("offset", "a number that is not negative"));
    }

    static boolean flag(JsonNode object, String name) {
        JsonNode field = object.path(name);
        return !Scalars.isBlank(field) && Scalars.flag(field).orElseThrow(() -> mustBe(name, "true or false"));
    }

    /** A list, which may be empty or absent. */
    static Iterable<JsonNode> list(JsonNode object, String name) {
        JsonNode field = object.path(name);
        if (!field.isMissingNode() && !field.isNull() && !field.isArray()) {
            throw HttpError.of(400, "The field " + name + " must be a list");
        }
        return field;
    }

    static Iterable<JsonNode> requiredList(JsonNode object, String name) {
        if (!object.path(name).isArray()) {
            throw missing(name);
        }
        return object.path(name);
    }

    static HttpError missing(String name) {
        return HttpError.of(400, "The field " + name + " is missing");
    }

    static HttpError mustBe(String name, String what) {
        return HttpError.of(400, "The field " + name + " must be " + what);
    }
}
