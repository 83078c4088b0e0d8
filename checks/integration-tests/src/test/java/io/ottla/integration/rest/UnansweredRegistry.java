package io.ottla.integration.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.http.rest.format.Decoded;
import io.ottla.http.rest.format.SchemaFormats;
import io.ottla.web.endpoint.HttpError;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A registry that is down. */
record UnansweredRegistry(AtomicInteger questions) implements SchemaFormats {
    @Override
    public Encoded encode(Field field, JsonNode data) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void requireNullable(Field field) {}

    @Override
    public Decoded decode(Optional<String> type, Written written) {
        questions.incrementAndGet();
        throw HttpError.coded(50002, "The schema registry does not answer");
    }
}
