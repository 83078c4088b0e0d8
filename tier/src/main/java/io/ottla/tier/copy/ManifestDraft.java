package io.ottla.tier.copy;

import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Page;
import io.ottla.tier.format.PageName;
import io.ottla.tier.format.Span;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.state.Expiry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The next manifest of a partition. It names only objects of its predecessor and of its own round (safety rule T3). */
final class ManifestDraft {
    /** More keys than this are left to a sweep. */
    private static final int MAX_DROPPED = 20_000;

    private final Indexes indexes;
    private final Optional<Catalog> before;
    private final List<EpochStart> epochs = new ArrayList<>();
    private final List<PageName> pages = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();
    private long droppedEntries;
    private long droppedBytes;
    private long start;
    private long end;

    /** A draft of what the pointer commits, with its entries below the pointer's start still in it. */
    ManifestDraft(Indexes indexes, TierPointer pointer) throws IOException {
        this.indexes = indexes;
        this.start = pointer.start();
        this.end = pointer.end();
        Optional<ManifestName> name = pointer.manifest();
        this.before = name.isPresent() ? Optional.of(indexes.catalog(name.get())) : Optional.empty();
        name.ifPresent(old -> dropped.add(old.key()));
        before.map(Catalog::manifest).ifPresent(manifest -> {
            epochs.addAll(manifest.epochs());
            pages.addAll(manifest.pages());
            entries.addAll(manifest.entries());
        });
    }

    /** The offset at which the next entry begins. */
    long next() {
        return Math.max(start, end);
    }

    /** The result of the round whose manifest has this pointer. The predecessor is the first object to be dropped. */
    Round.Result result(TierPointer pointer) {
        return new Round.Result(pointer, dropped, droppedEntries, droppedBytes, dropped.size() >= MAX_DROPPED);
    }

    /** Drops the entries below the start, and then those that retention gives up. */
    void expire(Round.Source log, long storedBytes, long nowMs) throws IOException {
        long[] liveBytes = {storedBytes};
        visit(span -> true, entry -> {
            boolean deleted = entry.nextOffset() <= start;
            liveBytes[0] -= deleted ? entry.bytes() : 0;
            return deleted;
        });
        Expiry expiry = new Expiry(log.config(), liveBytes[0] + log.localBytes(), log.keptFrom(), nowMs);
        visit(span -> span.nextOffset() > start, entry -> {
            boolean expired = expiry.takes(entry.bytes(), entry.newestMs(), entry.nextOffset());
            start = expired ? entry.nextOffset() : start;
            return expired;
        });
    }

    /** Raises the start. */
    void startAt(long offset) {
        start = Math.max(start, offset);
    }

    /** Drops all entries, so that the next one begins at the start. */
    void beginAnew() throws IOException {
        cutAt(start);
    }

    /** The topic as the predecessor has it. */
    Optional<TopicFacts> topicBefore() {
        return before.map(catalog -> catalog.manifest().topic());
    }

    /** Drops the entries that reach above a mirror's cut. */
    void cutAt(long offset) throws IOException {
        visit(span -> span.nextOffset() > offset && span.nextOffset() > start, this::drop);
        while (!pages.isEmpty() && pages.get(pages.size() - 1).nextOffset() > offset) {
            PageName last = pages.remove(pages.size() - 1);
            dropped.add(last.key());
            entries.addAll(0, indexes.page(last));
        }
        entries.removeIf(entry -> entry.nextOffset() > offset);
        long kept = !entries.isEmpty()
                ? entries.get(entries.size() - 1).nextOffset()
                : pages.isEmpty() ? start : pages.get(pages.size() - 1).nextOffset();
        end = Math.max(start, kept);
        epochs.removeIf(epoch -> epoch.offset() >= end);
    }

    /** Takes out the last entry if the manifest holds it, and if records up to this offset are to follow it. */
    Optional<Entry> takeHeld(long offset) {
        Optional<Entry> last = entries.stream()
                .skip(Math.max(0, entries.size() - 1))
                .findFirst()
                .filter(entry -> entry.inline().isPresent() && entry.nextOffset() > start && end < offset);
        last.ifPresent(entries::remove);
        return last;
    }

    /** Lets the next entry begin where one that was taken out did. */
    void continueAt(long offset) {
        end = offset;
    }

    void add(Entry entry, List<EpochStart> ofEntry) {
        if (end <= start) {
            epochs.clear();
        }
        for (EpochStart epoch : ofEntry) {
            if (epochs.isEmpty()
                    || epoch.epoch() > epochs.get(epochs.size() - 1).epoch()) {
                epochs.add(epoch);
            }
        }
        entries.add(entry);
        end = entry.nextOffset();
    }

    /** Takes out what lies below the start. To be called once, after all other changes. */
    void dropDeleted() throws IOException {
        visit(span -> span.firstOffset() < start, entry -> entry.nextOffset() <= start && drop(entry));
        pages.stream().filter(page -> page.nextOffset() <= start).forEach(page -> dropped.add(page.key()));
        pages.removeIf(page -> page.nextOffset() <= start);
        entries.removeIf(entry -> entry.nextOffset() <= start);
        while (epochs.size() > 1 && epochs.get(1).offset() <= start) {
            epochs.remove(0);
        }
    }

    /** Takes the oldest entries out, if the manifest has more than a page holds. */
    Optional<Page> takePage(int pageEntries) {
        if (entries.size() <= pageEntries) {
            return Optional.empty();
        }
        Page page = new Page(List.copyOf(entries.subList(0, pageEntries)));
        entries.subList(0, pageEntries).clear();
        return Optional.of(page);
    }

    void addPage(PageName page) {
        pages.add(page);
    }

    Manifest build(Round.Task task, Optional<Long> wholeMs) {
        return new Manifest(
                task.topic(), task.nowMs(), start, end, epochs, pages, entries, task.adopted(), task.origin(), wholeMs);
    }

    private boolean drop(Entry entry) {
        dropped.addAll(entry.keys());
        droppedEntries++;
        droppedBytes += entry.bytes();
        return dropped.size() < MAX_DROPPED;
    }

    private void visit(Predicate<Span> wanted, Catalog.Visitor visitor) throws IOException {
        if (before.isPresent()) {
            before.get().visit(wanted, visitor);
        }
    }
}
