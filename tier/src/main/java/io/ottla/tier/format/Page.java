package io.ottla.tier.format;

import java.util.List;

/** Older entries of a partition, which manifests share. */
public record Page(List<Entry> entries) {
    public Page {
        entries = List.copyOf(entries);
    }
}
