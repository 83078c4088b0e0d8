package io.ottla.tier.restore;

import io.ottla.storage.Arrivals;
import io.ottla.storage.segment.BatchRange;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.PageName;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.Summary;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Inventory;
import io.ottla.tier.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Reads what is left of a partition. An object that is missing or damaged is no failure here. For one thread. */
final class Remains {
    private final Indexes indexes;
    private final Inventory inventory;
    private final boolean readsRecords;
    private final long nowMs;

    private interface Read<T> {
        T run() throws IOException;
    }

    /** With {@code readsRecords}, an entry is whole only if all its checksums are right. */
    Remains(Indexes indexes, boolean readsRecords, long nowMs) {
        this.indexes = indexes;
        this.inventory = new Inventory(indexes.store());
        this.readsRecords = readsRecords;
        this.nowMs = nowMs;
    }

    private static <T> Optional<T> ifIntact(Read<T> read) throws IOException {
        try {
            return Optional.of(read.run());
        } catch (StoreException failure) {
            failure.rethrowUnlessOfObject();
            return Optional.empty();
        }
    }

    Survey survey(String folder) throws IOException {
        return Survey.of(folder, inventory.of(folder).keySet());
    }

    Optional<Manifest> manifest(String key, OptionalInt checksum) throws IOException {
        return ifIntact(() -> TierCodec.decode(key, indexes.bytes(key), checksum, Manifest.class));
    }

    /** The entries that a manifest counts, without those of its lost pages. */
    List<Upload> listedBy(Manifest manifest) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (PageName page : manifest.pages()) {
            ifIntact(() -> indexes.page(page)).ifPresent(entries::addAll);
        }
        entries.addAll(manifest.entries());
        List<Upload> listed = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.nextOffset() > manifest.start()) {
                listed.add(new Upload(Stamp.of(entry.stem()).orElseThrow(), entry, isWhole(entry)));
            }
        }
        return listed;
    }

    private boolean isWhole(Entry entry) throws IOException {
        return inventory.fault(entry).isEmpty()
                && (!readsRecords
                        || ifIntact(() -> PartitionCheck.readAll(indexes, entry))
                                .isPresent());
    }

    /** All uploads that have an object in this folder. It reads each summary. */
    List<Upload> uploadsIn(String folder) throws IOException {
        Map<String, String> firstKeys = new TreeMap<>();
        for (String key : inventory.of(folder).keySet()) {
            if (key.endsWith(".log") || key.endsWith(".summary")) {
                Stamp.of(key)
                        .ifPresent(stamp -> firstKeys.merge(
                                Keys.stem(folder, stamp), key, (one, other) -> one.compareTo(other) < 0 ? one : other));
            }
        }
        List<Upload> uploads = new ArrayList<>();
        for (Map.Entry<String, String> first : firstKeys.entrySet()) {
            Stamp stamp = Stamp.of(first.getKey()).orElseThrow();
            Optional<Entry> entry = ifIntact(() -> fromSummary(first.getKey()));
            if (entry.isPresent()) {
                uploads.add(new Upload(stamp, entry.get(), isWhole(entry.get())));
            } else if (first.getValue().endsWith(".log")) {
                ifIntact(() -> firstOffset(first.getValue()))
                        .map(offset -> new Entry(offset, offset + 1, 0, -1, nowMs, first.getKey(), 0, 0))
                        .ifPresent(begun -> uploads.add(new Upload(stamp, begun, false)));
            }
        }
        return uploads;
    }

    private Entry fromSummary(String stem) throws IOException {
        String key = Keys.summary(stem);
        byte[] bytes = indexes.bytes(key);
        Summary summary = TierCodec.decode(key, bytes, OptionalInt.empty(), Summary.class);
        List<Summary.Chunk> chunks = summary.chunks();
        List<BatchRange> ranges = chunks.stream().map(Summary.Chunk::batches).toList();
        long maxTimestampMs =
                ranges.stream().mapToLong(BatchRange::maxTimestampMs).max().orElseThrow();
        return new Entry(
                ranges.get(0).firstOffset(),
                ranges.get(ranges.size() - 1).nextOffset(),
                ranges.stream().mapToLong(BatchRange::bytes).sum(),
                maxTimestampMs,
                Entry.retainedFromMs(
                        maxTimestampMs, new Arrivals(summary.arrivals()).lastBelowMs(Long.MAX_VALUE, nowMs), nowMs),
                stem,
                chunks.get(chunks.size() - 1).piece() + 1,
                TierCodec.checksum(bytes),
                summary.keyId(),
                Optional.empty());
    }

    private long firstOffset(String piece) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        indexes.store().get(piece, 0, Long.BYTES, head);
        if (head.size() < Long.BYTES) {
            throw new StoreException(StoreException.Kind.DAMAGED, "the object " + piece + " is too short");
        }
        return ByteBuffer.wrap(head.toByteArray()).getLong();
    }
}
