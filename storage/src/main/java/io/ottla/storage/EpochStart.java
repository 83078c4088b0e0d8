package io.ottla.storage;

/** The first offset of a leader epoch. */
public record EpochStart(int epoch, long offset) {}
