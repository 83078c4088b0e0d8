package io.ottla.storage;

record IndexEntry(long key, int value) {}
