package io.ottla.http.rest.format;

/**
 * A key or a value as a client gets it.
 *
 * @param type the name of its format
 * @param content its own bytes for {@code BINARY} and {@code STRING}, else one line of JSON
 */
@SuppressWarnings("ArrayRecordComponent") // Written to a response as they are, and never compared.
public record Decoded(String type, byte[] content) {}
