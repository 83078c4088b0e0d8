package io.ottla.tier.copy;

import io.ottla.storage.LogView;
import io.ottla.storage.SegmentExport;
import io.ottla.storage.config.LogConfig;
import io.ottla.tier.format.BackupKey;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.state.CopyRules;
import io.ottla.tier.state.WholeMarks;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The leader's log, for one round of its backup. The round copies the active segment too, and changes nothing in the log.
 *
 * @param log gives the log's current view; empty once the leadership has ended. Any thread
 * @param inlines whether the manifest may hold a small last entry, so that a round is one write
 * @param renews whether the copy is to be made anew in any case
 */
public record BackupSource(
        Supplier<Optional<LogView>> log,
        LogConfig config,
        Optional<BackupKey> key,
        boolean renews,
        boolean inlines,
        WholeMarks marks,
        LongSupplier wallMs) {
    private static final int ROUND_ENTRIES = 64;

    /**
     * Adds what the copy lacks. A compacted log is copied up to its last stable offset, because a part of it may lack keys whose newer
     * records follow (safety rule T2).
     */
    void fill(ManifestDraft draft, EntryUpload upload, Round.Task task) throws IOException {
        LogView view = log.get().orElseThrow(ProgressListener.Voided::new);
        draft.startAt(view.logStartOffset());
        Optional<TopicFacts> before = draft.topicBefore();
        boolean compacted =
                config.isCompacted() || before.filter(TopicFacts::isCompacted).isPresent();
        boolean touched = compacted && draft.next() < view.activeBaseOffset();
        long sinceMs = touched ? marks.wholeMs(draft.next()) : task.nowMs();
        if (renews || (touched && !(before.equals(Optional.of(task.topic())) && hasTombstonesSince(sinceMs)))) {
            draft.beginAnew();
            sinceMs = task.nowMs();
        }
        Optional<Entry> held = draft.takeHeld(view.lastStableOffset());
        if (held.isPresent() && held.get().firstOffset() >= Math.max(view.activeBaseOffset(), view.logStartOffset())) {
            // Its records are copied again with the new ones, so that a small partition has few entries.
            draft.continueAt(held.get().firstOffset());
        } else if (held.isPresent()) {
            draft.add(upload.store(held.get()), List.of());
        }
        long offset = draft.next();
        long bytes = 0;
        for (int entries = 0;
                offset < view.lastStableOffset()
                        && (compacted || (bytes < CopyRules.ROUND_BYTES && entries < ROUND_ENTRIES));
                entries++) {
            Optional<SegmentExport> export = view.exportStable(offset);
            if (export.isPresent()) {
                Optional<Entry> entry = upload.run(new EntryUpload.Part(
                        view,
                        export.get(),
                        draft.next(),
                        task.nowMs(),
                        key,
                        inlines && export.get().nextOffset() >= view.lastStableOffset()
                                ? EntryUpload.Kind.NEWEST_OF_BACKUP
                                : EntryUpload.Kind.BACKUP));
                if (entry.isPresent()) {
                    draft.add(
                            entry.get().withNewestMs(task.nowMs()),
                            view.epochStarts(
                                    entry.get().firstOffset(), entry.get().nextOffset()));
                    bytes += entry.get().bytes();
                }
                offset = export.get().nextOffset();
            } else {
                view = successor(view, !compacted || hasTombstonesSince(sinceMs));
                draft.startAt(view.logStartOffset());
                offset = Math.max(offset, draft.next());
            }
        }
    }

    private boolean hasTombstonesSince(long sinceMs) {
        return CopyRules.hasTombstones(config, wallMs.getAsLong() - sinceMs);
    }

    /** The view with which the round continues after retention or compaction has removed a segment. */
    @SuppressWarnings("ReferenceEquality") // every change of a log publishes another view
    private LogView successor(LogView view, boolean mayGoOn) throws ProgressListener.Voided {
        return log.get()
                .filter(next -> mayGoOn && next != view && next.truncations() == view.truncations())
                .orElseThrow(ProgressListener.Voided::new);
    }
}
