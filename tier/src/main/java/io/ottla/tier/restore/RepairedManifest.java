package io.ottla.tier.restore;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.segment.BatchRange;
import io.ottla.tier.copy.Sizes;
import io.ottla.tier.format.EmptyBatch;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Page;
import io.ottla.tier.format.PageName;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.Summary;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.ObjectStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/**
 * Puts the objects of a repair, the manifest last. It deletes nothing. A gap becomes an entry with one batch without records, as
 * compaction leaves them, so that no offset is given again. A gap at the start raises the log start instead, if no disk has its records.
 *
 * @param random draws stamps
 */
public record RepairedManifest(ObjectStore store, RepairPlan.Rebuild plan, LongSupplier random, long nowMs) {
    /**
     * Returns the pointer that commits the manifest.
     *
     * @param localStart a disk may have the records from here on, which a higher log start would delete (safety rule R12)
     */
    public TierPointer write(TopicFacts topic, List<String> adopted, long localStart) throws IOException {
        Chain chain = plan.chain();
        List<Entry> entries = new ArrayList<>(chain.entries());
        long start = chain.start();
        for (Chain.Gap gap : chain.gaps()) {
            if (gap.first() == chain.start() && gap.next() <= localStart) {
                start = gap.next();
            } else {
                entries.add(filler(gap));
            }
        }
        entries.sort(Comparator.comparingLong(Entry::firstOffset));
        List<PageName> pages = new ArrayList<>();
        int pageEntries = Sizes.DEFAULT.pageEntries();
        while (entries.size() > pageEntries) {
            Page page = new Page(entries.subList(0, pageEntries));
            entries.subList(0, pageEntries).clear();
            String key = Keys.page(Keys.stem(plan.folder(), stamp()));
            pages.add(PageName.of(page, key, TierCodec.checksum(put(key, page))));
        }
        Manifest manifest = new Manifest(topic, nowMs, start, chain.end(), plan.epochs(), pages, entries, adopted);
        String key = Keys.manifest(plan.folder(), stamp());
        return Indexes.uncached(store)
                .catalog(key, put(key, manifest), manifest)
                .pointer();
    }

    private Entry filler(Chain.Gap gap) throws IOException {
        long base = Math.max(gap.first(), gap.next() - Integer.MAX_VALUE);
        byte[] batch = emptyBatch(base, gap.next() - 1);
        CRC32C checksum = new CRC32C();
        checksum.update(batch);
        String stem = Keys.stem(plan.folder(), stamp());
        store.put(Keys.piece(stem, 0), Content.of(batch));
        BatchRange range = new BatchRange(base, gap.next(), 0, batch.length, -1, (int) checksum.getValue());
        byte[] summary = put(
                Keys.summary(stem),
                new Summary(
                        List.of(new Summary.Chunk(0, range)),
                        List.of(),
                        Utils.toArray(new ProducerStates(1).snapshot())));
        // It expires with the entry before it, or else with the one after it.
        long newestMs = plan.chain().entries().stream()
                .filter(entry -> entry.nextOffset() == gap.first() || entry.firstOffset() == gap.next())
                .mapToLong(Entry::newestMs)
                .findFirst()
                .orElse(nowMs);
        return new Entry(gap.first(), gap.next(), batch.length, -1, newestMs, stem, 1, TierCodec.checksum(summary));
    }

    private byte[] emptyBatch(long base, long last) {
        int epoch = plan.epochs().stream()
                .filter(start -> start.offset() <= last)
                .mapToInt(EpochStart::epoch)
                .max()
                .orElse(RecordBatch.NO_PARTITION_LEADER_EPOCH);
        return EmptyBatch.of(base, last, epoch);
    }

    private byte[] put(String key, Record value) throws IOException {
        byte[] bytes = TierCodec.encode(value);
        store.put(key, Content.of(bytes));
        return bytes;
    }

    private Stamp stamp() {
        return new Stamp(plan.round().version(), plan.round().leaderEpoch(), random.getAsLong());
    }
}
