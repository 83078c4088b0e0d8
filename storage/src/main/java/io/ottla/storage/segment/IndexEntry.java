package io.ottla.storage.segment;

public record IndexEntry(long key, int value) {}
