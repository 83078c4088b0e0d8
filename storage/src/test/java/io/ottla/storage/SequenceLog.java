package io.ottla.storage;

import static io.ottla.storage.Fixture.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.SequenceHistory.Entry;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.cleaning.CompactionOwner;
import io.ottla.storage.cleaning.CompactionResult;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.FutureLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** What may be done to a log on a node with two log directories, each with what the {@link SequenceHistory} has to say afterwards. */
abstract class SequenceLog {
    static final List<Path> ROOTS = List.of(Path.of("/a"), Path.of("/b"));
    private static final long RETENTION_MS = 50_000;
    private static final int SEEDS_FOR_ALL_SIZES = 500;
    static final LogConfig DELETED = LogConfig.builder()
            .segmentBytes(600)
            .indexIntervalBytes(100)
            .retentionMs(RETENTION_MS)
            .fileDeleteDelayMs(0)
            .build();
    static final LogConfig COMPACTED = DELETED.toBuilder()
            .cleanupPolicy(Set.of(CleanupPolicy.COMPACT))
            .deleteRetentionMs(10_000)
            .build();

    final Random random;
    final SequenceBatch.Maker batches;
    final InMemoryDisk disk = new InMemoryDisk();
    final List<String> trace = new ArrayList<>();
    final List<Deletion> later = new ArrayList<>();
    final List<LogCompaction> begun = new ArrayList<>();
    final List<LogDirectory> directories = new ArrayList<>();

    SequenceHistory history = new SequenceHistory();
    final List<SequenceHistory> unforced = new ArrayList<>();
    PartitionLog log;
    int home;
    Uuid topic = new Uuid(1, 1);
    LogConfig config;
    long now = Fixture.NOW;
    long start;
    long safeEnd;
    long compactedTo;
    boolean compacted;
    boolean moved;
    boolean forgetful;

    /** Whether flushes are awaited, and so pass through the write-ahead log. */
    final boolean durable;

    SequenceLog(long seed, boolean durable) {
        this.durable = durable;
        this.config = withDurability(DELETED);
        this.random = new Random(seed);
        this.batches = new SequenceBatch.Maker(random, Sizes.BATCHES.ofSeed(seed, SEEDS_FOR_ALL_SIZES));
    }

    final LogConfig withDurability(LogConfig plain) {
        return durable ? plain.toBuilder().flushMessages(1).build() : plain;
    }

    void tell(String what) {
        trace.add(what + " [" + log.view().logStartOffset() + ", " + log.view().logEndOffset() + ")");
    }

    // ---- what a leader does

    void append() {
        long producer = random.nextInt(4) - 1L;
        boolean transactional = producer >= 0 && (producer == 0 || history.isInTransaction(producer));
        tell("append by producer " + producer + (transactional ? " in a transaction" : ""));
        SequenceBatch batch = batches.data(log.view().logEndOffset(), history, producer, transactional, now);
        AppendContext context = AppendContext.client(1, now);
        boolean large = batch.records().sizeInBytes() > config.segmentBytes();
        take(
                large ? Sizes.appendLarge(log, batch.records(), context) : log.appendAsLeader(batch.records(), context),
                batch.entries());
    }

    void endTransaction() {
        long producer = random.nextInt(3);
        if (history.isInTransaction(producer)) {
            boolean commit = random.nextBoolean();
            tell((commit ? "commit of " : "abort of ") + producer);
            SequenceBatch marker = SequenceBatch.marker(log.view().logEndOffset(), producer, commit, now);
            take(log.appendAsLeader(marker.records(), AppendContext.coordinator(1, now)), marker.entries());
        }
    }

    void take(AppendResult result, List<Entry> entries) {
        if (result instanceof AppendResult.Rejected rejected) {
            // A copy has the producers as of its end; cut further down, it knows no more than its batches tell.
            boolean forgotten = forgetful && rejected.reason() == Rejection.OUT_OF_ORDER_SEQUENCE;
            assertThat(forgotten || rejected.reason() == Rejection.NO_SPACE)
                    .as(rejected.message())
                    .isTrue();
        } else if (!forgetful || result instanceof AppendResult.Appended) {
            assertThat(result).isInstanceOf(AppendResult.Appended.class);
            entries.forEach(history::add);
        }
    }

    void raiseWatermark() {
        LogView view = log.view();
        log.updateHighWatermark(between(view.highWatermark(), view.logEndOffset()));
        tell("watermark " + log.view().highWatermark());
    }

    void deleteRecords() {
        long offset = between(log.view().logStartOffset(), log.view().highWatermark());
        tell("delete records below " + offset);
        log.advanceLogStart(offset);
        start = log.view().logStartOffset();
    }

    void retain() {
        long before = log.view().logStartOffset();
        now += random.nextInt(3) == 0 ? RETENTION_MS : 0;
        later.addAll(log.deleteExpired(now));
        tell("retention, began at " + before);
        start = log.view().logStartOffset();
        // Where some records have a timestamp, those of the same segment that have none go with them, as in Kafka.
        boolean mixed = history.entries().stream().anyMatch(entry -> entry.timestampMs() >= 0);
        for (Entry entry : history.entries()) {
            boolean gone = entry.offset() >= before && entry.offset() < start;
            long newest = entry.timestampMs() >= 0 ? entry.timestampMs() : mixed ? 0 : entry.writtenMs();
            assertThat(gone && now - newest <= RETENTION_MS)
                    .as("deleted too early: %s", entry)
                    .isFalse();
        }
    }

    void flush() {
        tell("flush");
        long end = log.view().logEndOffset();
        FlushTicket ticket = log.prepareFlush(now);
        if (random.nextInt(3) == 0) {
            append();
        }
        ticket.force();
        if (log.flushed(ticket)) {
            forced(end);
        }
    }

    void flushIfDue() {
        if (log.isFlushDue(now)) {
            tell("flush what is due");
            FlushTicket ticket = log.prepareDueFlush(now);
            ticket.force();
            assertThat(log.flushed(ticket)).isTrue();
            safeEnd = Math.max(safeEnd, ticket.endOffset());
            if (durable) {
                forced(log.view().logEndOffset());
            }
        }
    }

    void forced(long end) {
        safeEnd = Math.max(safeEnd, end);
        unforced.clear();
    }

    void compact() {
        if (!config.isCompacted()) {
            return;
        }
        tell("compact");
        LogCompaction compaction = log.startCompaction(now);
        compacted = true;
        compactedTo = Math.max(compactedTo, compaction.cleanable().endOffset());
        if (random.nextInt(4) == 0) {
            // It goes on when much else has happened.
            begun.add(compaction);
        } else {
            run(compaction);
        }
    }

    void run(LogCompaction compaction) {
        CompactionResult unused = compaction.run(CompactionOptions.DEFAULT, moved -> {}, new CompactionOwner() {
            @Override
            public boolean replace(CompactedSegment compacted) {
                return log.replaceSegments(compacted).map(later::add).orElse(false);
            }

            @Override
            public void finish(LogCompaction finished, long endOffset) {
                log.finishCompaction(finished, endOffset);
            }
        });
    }

    // ---- what a follower does

    void cut() {
        LogView view = log.view();
        long lowest = Math.max(Math.max(view.highWatermark(), compactedTo), view.logStartOffset());
        long offset = between(Math.min(lowest, view.logEndOffset()), view.logEndOffset());
        tell("cut to " + offset);
        unforced.add(new SequenceHistory(history));
        forgetful |= moved;
        long safeBefore = safeEnd;
        // A batch that holds the offset goes as a whole.
        safeEnd = Math.min(safeEnd, offset - SequenceBatch.MOST_RECORDS + 1);
        log.truncateTo(offset);
        long end = log.view().logEndOffset();
        history.cutTo(end);
        safeEnd = Math.min(safeBefore, end);
        start = Math.min(start, end);
    }

    void beginAnew() {
        long offset = log.view().logEndOffset() + random.nextInt(100);
        tell("begin anew at " + offset);
        unforced.add(new SequenceHistory(history));
        safeEnd = 0;
        log.truncateFullyAndStartAt(offset);
        compactedTo = 0;
        history = new SequenceHistory();
        start = offset;
    }

    // ---- what the node does

    void move() {
        int target = 1 - home;
        tell("move to " + ROOTS.get(target));
        LogDirectory from = directories.get(home);
        LogDirectory to = directories.get(target);
        FutureLog copy = to.futures().create(PARTITION, topic, config, log.view(), now);
        while (true) {
            copy.follow(log.view());
            if (copy.hasAllOf(log.view())) {
                break;
            }
            Optional<ByteBuffer> piece = copy.read(log.view(), 300);
            copy.append(piece.orElseThrow(), now);
            if (random.nextInt(10) == 0) {
                tell("move given up");
                to.futures().discard(copy).run();
                return;
            }
        }
        copy.flush(now);
        PartitionLog promoted =
                to.futures().promote(copy, log, from, from.futures().numberAbove(log, now), now);
        later.add(from.deleteLog(log));
        log = promoted;
        home = target;
        moved = true;
        to.checkpoint();
        forced(log.view().logEndOffset());
    }

    void renew() {
        tell("delete the topic and make it again");
        later.add(directories.get(home).deleteLog(log));
        topic = new Uuid(1, topic.getLeastSignificantBits() + 1);
        forgetHistory();
        log = directories.get(home).openLog(PARTITION, topic, config, now);
    }

    void forgetHistory() {
        history = new SequenceHistory();
        unforced.clear();
        start = 0;
        safeEnd = 0;
        compactedTo = 0;
        compacted = false;
        moved = false;
        forgetful = false;
    }

    long between(long low, long high) {
        return low + (high > low ? random.nextInt((int) (high - low) + 1) : 0);
    }
}
