package io.ottla.tier.format;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ottla.storage.epoch.EpochStart;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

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
 * @param origin the topic folders that the topic was restored from, if that is known
 * @param wholeMs every record from before this wall time lies below {@code end}; a repair and versions before 0.4.0 do not say
 */
public record Manifest(
        TopicFacts topic,
        long writtenMs,
        long start,
        long end,
        List<EpochStart> epochs,
        List<PageName> pages,
        List<Entry> entries,
        List<String> adopted,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> origin,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> wholeMs) {
    public Manifest {
        Objects.requireNonNull(topic);
        epochs = List.copyOf(epochs);
        pages = List.copyOf(pages);
        entries = List.copyOf(entries);
        adopted = List.copyOf(adopted);
        origin = List.copyOf(Objects.requireNonNullElse(origin, List.of()));
    }

    /** One that says neither its origin nor up to when it is whole. */
    public Manifest(
            TopicFacts topic,
            long writtenMs,
            long start,
            long end,
            List<EpochStart> epochs,
            List<PageName> pages,
            List<Entry> entries,
            List<String> adopted) {
        this(topic, writtenMs, start, end, epochs, pages, entries, adopted, List.of(), Optional.empty());
    }

    /** A copy of this manifest with other topic facts. */
    public Manifest of(TopicFacts other) {
        return new Manifest(other, writtenMs, start, end, epochs, pages, entries, adopted, origin, wholeMs);
    }

    /** A time before which it lacks no record. Without {@link #wholeMs} that is the time of its last record. */
    public long wholeUntilMs() {
        return wholeMs.orElseGet(() -> entries.isEmpty()
                ? writtenMs
                : Math.min(writtenMs, entries.get(entries.size() - 1).newestMs()));
    }

    /** The leader epoch of the last record, or -1. */
    public int lastEpoch() {
        return epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).epoch();
    }

    /** The leader epoch of the record at this offset, or -1. */
    public int epochOf(long offset) {
        return epochs.stream()
                .filter(epoch -> epoch.offset() <= offset)
                .mapToInt(EpochStart::epoch)
                .max()
                .orElse(-1);
    }

    /** Whether the last offset that both have was written in different leader epochs. A backup's copy never diverges, because it is made anew. */
    public boolean divergesFrom(Manifest other) {
        long last = Math.min(end, other.end) - 1;
        return topic.backup().isEmpty()
                && last >= Math.max(start, other.start)
                && Math.min(epochOf(last), other.epochOf(last)) >= 0
                && epochOf(last) != other.epochOf(last);
    }
}
