package io.ottla.serdes.registry;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a registry stores about a schema besides its text.
 *
 * @param guid null if the registry has no guids
 * @param ruleSet the rules that clients must execute; null if there are none
 * @param metadata tags and properties; null if there are none
 */
public record SchemaDetails(
        @Nullable UUID guid,
        @Nullable JsonNode ruleSet,
        @Nullable JsonNode metadata) {}
