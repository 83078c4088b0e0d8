package io.ottla.mirror.link.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * Decides whether what a source partition has taken since its promote is missing here (safety rule L17).
 *
 * @param offset nothing before it is missing
 * @param missing whether the record at that offset is
 */
record SourceTail(long offset, boolean missing) {
    private static final int MAX_BATCH = 8_192;

    /** The search for originals ends after so many records that are younger than all copies. */
    private static final int MAX_YOUNGER = 10_000;

    /** How much older the original of a record may be that the source's broker has stamped. */
    private static final long COPY_DELAY_MS = 600_000;

    /**
     * A record.
     *
     * @param stamped whether the time is the broker's, so that a copy has another one
     * @param content a hash of the key and the value
     */
    record Entry(long offset, long timeMs, boolean stamped, long content) {}

    private record Identity(long timeMs, long content) {
        static final long ANY_TIME = Long.MIN_VALUE;
    }

    /**
     * Finds the first record that is no copy of one here.
     *
     * @param from the first offset that has not been compared
     * @param start the source's first offset
     * @param end its last stable offset
     * @param taken its committed records between those
     * @param hereSince this cluster's records, from the first with at least a time
     * @param mayGoOn whether there is time for another batch
     */
    static SourceTail compare(
            long from,
            long start,
            long end,
            Iterator<Entry> taken,
            LongFunction<Iterator<Entry>> hereSince,
            BooleanSupplier mayGoOn) {
        // Offsets that the source has deleted count as missing, unless copies follow them.
        boolean unread = start > from;
        // The first record usually decides, so batches begin small.
        for (int size = 1; taken.hasNext(); size = Math.min(2 * size, MAX_BATCH)) {
            List<Entry> batch = new ArrayList<>();
            while (batch.size() < size && taken.hasNext()) {
                batch.add(taken.next());
            }
            OptionalLong own = firstWithoutOriginal(batch, hereSince);
            if (own.isPresent()) {
                return new SourceTail(unread ? from : own.getAsLong(), true);
            }
            unread = false;
            if (!mayGoOn.getAsBoolean() && taken.hasNext()) {
                return new SourceTail(batch.get(batch.size() - 1).offset() + 1, false);
            }
        }
        return new SourceTail(unread ? from : Math.max(from, end), unread);
    }

    private static OptionalLong firstWithoutOriginal(List<Entry> batch, LongFunction<Iterator<Entry>> hereSince) {
        Map<Identity, Long> open = new HashMap<>();
        long oldestMs = Long.MAX_VALUE;
        long youngestMs = Long.MIN_VALUE;
        for (Entry entry : batch) {
            open.putIfAbsent(
                    new Identity(entry.stamped() ? Identity.ANY_TIME : entry.timeMs(), entry.content()),
                    entry.offset());
            oldestMs = Math.min(oldestMs, entry.timeMs() - (entry.stamped() ? COPY_DELAY_MS : 0));
            youngestMs = Math.max(youngestMs, entry.timeMs());
        }
        Iterator<Entry> here = hereSince.apply(Math.max(0, oldestMs));
        for (int younger = 0; !open.isEmpty() && younger < MAX_YOUNGER && here.hasNext(); ) {
            Entry original = here.next();
            // A copier that repeats itself makes several copies of one record.
            open.remove(new Identity(original.timeMs(), original.content()));
            open.remove(new Identity(Identity.ANY_TIME, original.content()));
            younger += original.timeMs() > youngestMs ? 1 : 0;
        }
        return open.values().stream().mapToLong(Long::longValue).min();
    }
}
