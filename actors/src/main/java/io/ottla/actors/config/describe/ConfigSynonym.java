package io.ottla.actors.config.describe;

import java.util.Optional;

/**
 * A setting's value from one source. A source of higher precedence may override it.
 *
 * @param name the setting it is a value of
 * @param value absent when it must not be shown
 * @param source where it comes from
 */
public record ConfigSynonym(String name, Optional<String> value, ConfigSource source) {}
