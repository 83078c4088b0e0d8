package io.ottla.tier.read;

import io.ottla.actors.metadata.tier.ManifestName;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.metadata.tier.TierTotals;
import io.ottla.storage.batch.BatchIdentity;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.PageName;
import io.ottla.tier.format.Span;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.Summary;
import io.ottla.tier.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The entries of one manifest. Its pages are loaded when they are needed, so every method may wait for the store. */
public final class Catalog {
    private final ManifestName name;
    private final Manifest manifest;
    private final Indexes indexes;

    Catalog(ManifestName name, Manifest manifest, Indexes indexes) {
        this.name = name;
        this.manifest = manifest;
        this.indexes = indexes;
    }

    /** The manifest. */
    public Manifest manifest() {
        return manifest;
    }

    /** Takes entries one by one. */
    public interface Visitor {
        /** Returns whether to go on. */
        boolean visit(Entry entry) throws IOException;
    }

    /** Visits the entries that count and are wanted, the oldest first. A page that is not wanted is not loaded. */
    public void visit(Predicate<Span> wanted, Visitor visitor) throws IOException {
        Predicate<Span> visited = span -> span.nextOffset() > manifest.start() && wanted.test(span);
        for (PageName page : manifest.pages()) {
            if (visited.test(page) && !visit(indexes.page(page), visited, visitor)) {
                return;
            }
        }
        visit(manifest.entries(), visited, visitor);
    }

    private static boolean visit(List<Entry> entries, Predicate<Span> wanted, Visitor visitor) throws IOException {
        for (Entry entry : entries) {
            if (wanted.test(entry) && !visitor.visit(entry)) {
                return false;
            }
        }
        return true;
    }

    /** The first entry that counts and is wanted. */
    public Optional<Entry> first(Predicate<Span> wanted) throws IOException {
        List<Entry> found = new ArrayList<>(1);
        visit(wanted, entry -> !found.add(entry));
        return found.stream().findFirst();
    }

    /** The entry of an offset below the manifest's end. */
    public Entry entryOf(long offset) throws IOException {
        return first(span -> span.nextOffset() > offset)
                .orElseThrow(() -> new StoreException(
                        StoreException.Kind.DAMAGED, "the manifest " + name.key() + " lacks offset " + offset));
    }

    /** The batch of an offset below the manifest's end. In a gap, it is the next batch of the same entry. */
    public Optional<BatchIdentity> batchFrom(long offset) throws IOException {
        Entry entry = entryOf(offset);
        Summary summary = indexes.summary(entry);
        int index = summary.chunkOf(offset);
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        if (index < summary.chunks().size()) {
            Chunks.of(entry, summary, index, 0, Long.MAX_VALUE).load(indexes, chunk);
        }
        return BatchIdentity.from(offset, ByteBuffer.wrap(chunk.toByteArray()));
    }

    /** Whether the manifest has other records at this offset than that batch. */
    public boolean contradicts(BatchIdentity batch, long offset) throws IOException {
        return offset >= manifest.start()
                && offset < manifest.end()
                && batchFrom(offset).filter(batch::contradicts).isPresent();
    }

    /** The pointer that commits this manifest. */
    public TierPointer pointer() throws IOException {
        return new TierPointer(
                Stamp.of(name.key()).orElseThrow().version(),
                0,
                Optional.of(name),
                manifest.start(),
                manifest.end(),
                manifest.lastEpoch(),
                totals(),
                Optional.empty(),
                manifest.end());
    }

    private TierTotals totals() throws IOException {
        Optional<Entry> oldest = first(span -> true);
        if (oldest.isEmpty()) {
            return TierTotals.NONE;
        }
        List<Span> spans = new ArrayList<>();
        for (PageName page : manifest.pages()) {
            spans.addAll(page.firstOffset() < oldest.get().firstOffset() ? indexes.page(page) : List.of(page));
        }
        spans.addAll(manifest.entries());
        spans.removeIf(span -> span.nextOffset() <= manifest.start());
        return new TierTotals(
                spans.stream()
                        .mapToLong(span -> span instanceof PageName page ? page.entries() : 1)
                        .sum(),
                spans.stream().mapToLong(Span::bytes).sum(),
                spans.stream().mapToLong(Span::newestMs).max().orElseThrow(),
                oldest.get().nextOffset(),
                oldest.get().bytes(),
                oldest.get().newestMs(),
                spans.stream()
                        .flatMap(span -> span.keyIds().stream())
                        .distinct()
                        .toList());
    }
}
