package io.ottla.tier.copy;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.LocalSegment;
import io.ottla.storage.LogView;
import io.ottla.storage.SegmentExport;
import io.ottla.storage.TieredView;
import io.ottla.storage.config.LogConfig;
import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Page;
import io.ottla.tier.format.PageName;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.read.Catalog;
import io.ottla.tier.read.Indexes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** One round of a leader: it puts new entries and then the next manifest. Only the controller's commit makes them count. */
public final class Round {
    private final Task task;
    private final Indexes indexes;
    private final Tools tools;
    private final Uploads uploads;
    private final KeptUploads kept;

    /**
     * What a round is to do.
     *
     * @param folder the partition's folder
     * @param adopted the topic folders of other clusters that the topic owns
     * @param origin the topic folders that it was restored from
     * @param log empty for the round that completes a mirror's cut, and for a backup
     */
    public record Task(
            String folder,
            int leaderEpoch,
            TierPointer pointer,
            TopicFacts topic,
            List<String> adopted,
            List<String> origin,
            Optional<Source> log,
            long nowMs) {}

    /**
     * The leader's log.
     *
     * @param due the segments to copy, all below the last stable offset
     * @param localBytes what retention counts besides the store
     * @param encrypts whether the cluster's level lets a key encrypt the records
     * @param keptFrom no record from this offset on expires by its age
     * @param wholeMs when the first record came that the store still lacks after this round; now if there is none
     */
    public record Source(
            LogView view,
            LogConfig config,
            List<LocalSegment> due,
            long localBytes,
            long keptFrom,
            long wholeMs,
            boolean encrypts) {}

    /**
     * What all rounds of a node share.
     *
     * @param pieceThreads put pieces beside the round's own thread
     * @param random draws stamps; any thread
     * @param writer marks the stamps of this process
     */
    public record Tools(Sizes sizes, Executor pieceThreads, LongSupplier random, int writer) {
        /** For a process that begins. */
        public Tools(Sizes sizes, Executor pieceThreads, LongSupplier random) {
            this(sizes, pieceThreads, random, Stamp.writer(random.getAsLong()));
        }
    }

    /**
     * What is to be committed.
     *
     * @param dropped the objects that count no more after the commit
     * @param droppedMore whether there are more, for a sweep to find
     */
    public record Result(
            TierPointer pointer, List<String> dropped, long droppedEntries, long droppedBytes, boolean droppedMore) {}

    /** A round that adds to {@code written} each key that it may have put, or has taken from {@code kept}. */
    public Round(
            Task task,
            Indexes indexes,
            Tools tools,
            ProgressListener progress,
            Queue<String> written,
            KeptUploads kept) {
        this.task = task;
        this.indexes = indexes;
        this.tools = tools;
        this.uploads = new Uploads(indexes.store(), progress, written, kept);
        this.kept = kept;
    }

    /** Does the round of a tiered partition. */
    public Result run() throws IOException {
        TierPointer pointer = task.pointer();
        ManifestDraft draft = begin();
        if (pointer.cut().isPresent()) {
            draft.cutAt(pointer.cut().get());
        } else if (task.log().isPresent()) {
            Source log = task.log().get();
            draft.expire(log, pointer.totals().bytes(), task.nowMs());
            copy(log, draft);
        }
        return finish(draft, task.log().map(Source::wholeMs));
    }

    /** Does the round of a backup. It puts one piece at a time, so that it takes no thread from tiered topics. */
    public Result backUp(BackupSource source) throws IOException {
        ManifestDraft draft = begin();
        source.fill(draft, upload(Runnable::run), task);
        return finish(draft, Optional.of(source.marks().wholeMs(draft.next())));
    }

    private ManifestDraft begin() throws IOException {
        kept.begin(task.pointer().version() + 1);
        return new ManifestDraft(indexes, task.pointer());
    }

    private Result finish(ManifestDraft draft, Optional<Long> wholeMs) throws IOException {
        draft.dropDeleted();
        int pageEntries = tools.sizes().pageEntries();
        for (Optional<Page> page = draft.takePage(pageEntries); page.isPresent(); page = draft.takePage(pageEntries)) {
            String key = Keys.page(Keys.stem(task.folder(), stamp()));
            draft.addPage(PageName.of(page.get(), key, TierCodec.checksum(uploads.put(key, page.get()))));
        }
        Manifest manifest = draft.build(task, wholeMs);
        String key = Keys.manifest(task.folder(), stamp());
        Catalog written = indexes.catalog(key, uploads.put(key, manifest), manifest);
        return draft.result(written.pointer());
    }

    private EntryUpload upload(Executor pieceThreads) {
        return new EntryUpload(uploads, tools.sizes(), pieceThreads, kept, () -> Keys.stem(task.folder(), stamp()));
    }

    private void copy(Source log, ManifestDraft draft) throws IOException {
        EntryUpload upload = upload(tools.pieceThreads());
        TieredView tiered = log.view().tiered().orElseThrow();
        for (LocalSegment segment : log.due()) {
            SegmentExport export = tiered.export(Math.max(draft.next(), segment.baseOffset()))
                    .orElseThrow(ProgressListener.Voided::new);
            upload.run(new EntryUpload.Part(
                            log.view(),
                            export,
                            draft.next(),
                            segment.writtenMs(),
                            indexes.keys().current().filter(key -> log.encrypts()),
                            EntryUpload.Kind.TIERED))
                    .ifPresent(one -> draft.add(one, tiered.epochs(one.firstOffset(), one.nextOffset())));
        }
    }

    private Stamp stamp() {
        return Stamp.drawn(
                task.pointer().version() + 1,
                task.leaderEpoch(),
                tools.writer(),
                tools.random().getAsLong());
    }
}
