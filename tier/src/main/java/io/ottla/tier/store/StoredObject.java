package io.ottla.tier.store;

/** An object in a listing, with its whole key. */
public record StoredObject(String key, long bytes) {}
