package io.ottla.schemas;

/**
 * A resolved schema reference.
 *
 * @param name how the referring text names it
 * @param text its text
 */
public record NamedSchema(String name, String text) {}
