package io.ottla.registry.state;

import io.ottla.schemas.ParsedSchema;

/**
 * A client's schema, parsed and in the form in which it would be stored.
 *
 * @param content as it would be kept: the text canonical or normalized, references with their versions, metadata and rules
 *     completed from the configuration
 * @param parsed the same
 */
record Candidate(SchemaContent content, ParsedSchema parsed, boolean normalized) {}
