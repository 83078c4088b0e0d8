package io.ottla.storage.epoch;

/** The first offset of a leader epoch. */
public record EpochStart(int epoch, long offset) {}
