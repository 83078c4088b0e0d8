package io.ottla.tier.format;

import io.ottla.storage.EpochStart;
import java.util.List;
import java.util.Objects;

/**
 * Lists what the store holds of one partition. Entries that end at or below {@code start} count no more, also if a page still has them.
 *
 * @param writtenMs the leader's wall time
 * @param start the log start
 * @param end the first offset that is not in the store
 * @param epochs the leader epochs from {@code start} to {@code end}
 * @param pages the older entries
 * @param entries the newest entries
 * @param adopted the topic folders of other clusters that the topic owns
 */
public record Manifest(
        TopicFacts topic,
        long writtenMs,
        long start,
        long end,
        List<EpochStart> epochs,
        List<PageName> pages,
        List<Entry> entries,
        List<String> adopted) {
    public Manifest {
        Objects.requireNonNull(topic);
        epochs = List.copyOf(epochs);
        pages = List.copyOf(pages);
        entries = List.copyOf(entries);
        adopted = List.copyOf(adopted);
    }

    /** The leader epoch of the last record, or -1. */
    public int lastEpoch() {
        return epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).epoch();
    }
}
