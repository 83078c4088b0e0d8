package io.ottla.storage;

import static io.ottla.storage.Fixture.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.SequenceHistory.Entry;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.directory.SecondLogs;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.segment.Deletion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One random life of a partition's log on a node with two log directories: every operation, in any order, with crashes, full disks and I/O errors in between.
 * After each, what can be read is compared with the {@link SequenceHistory}.
 *
 * <pre>
 *   after            must be there                                  may be there instead
 *   an operation     everything                                     -
 *   kill             everything                                     -
 *   power failure    everything up to the last flush or orderly end   what was there before a cut that was not flushed
 *   I/O error        as a kill                                      as before the operation, or in between
 * </pre>
 */
final class SequenceRun extends SequenceLog {
    private static final int BEGIN_ANEW = 0;
    private static final int WRITE_AHEAD_BYTES = 500;

    private boolean halfGone;

    private final List<Runnable> reclaims = new ArrayList<>();

    SequenceRun(long seed, boolean durable) {
        super(seed, durable);
        start(false);
    }

    /** Does so many things. */
    void live(int steps) {
        for (int step = 0; step < steps; step++) {
            now += random.nextInt(3_000);
            disk.setTime(now);
            step();
            if (durable) {
                acknowledge();
            }
            check();
        }
    }

    List<String> trace() {
        return trace;
    }

    private void acknowledge() {
        for (int flushes = random.nextInt(4); flushes > 0; flushes--) {
            flushIfDue();
            if (flushes > 1) {
                append();
            }
        }
        if (random.nextInt(3) == 0) {
            reclaims.forEach(Runnable::run);
            reclaims.clear();
        }
    }

    private void step() {
        int choice = random.nextInt(100);
        if (choice < 34) {
            append();
        } else if (choice < 44) {
            endTransaction();
        } else if (choice < 52) {
            raiseWatermark();
        } else if (choice < 58) {
            if (random.nextBoolean()) {
                flush();
            } else {
                flushIfDue();
            }
        } else if (choice < 62) {
            tell("checkpoint");
            directories.forEach(LogDirectory::checkpoint);
        } else if (choice < 66) {
            deleteRecords();
        } else if (choice < 70) {
            retain();
        } else if (choice < 77) {
            compact();
        } else if (choice < 80) {
            config = withDurability(config.isCompacted() ? DELETED : COMPACTED);
            tell("policy " + config.cleanupPolicy());
            log.updateConfig(config);
        } else if (choice < 83) {
            cut();
        } else if (choice < 85) {
            beginAnew();
        } else if (choice < 88) {
            move();
        } else if (choice < 89) {
            renew();
        } else if (choice < 91) {
            tell("late deletions");
            later.forEach(Deletion::run);
            later.clear();
        } else if (choice < 93) {
            onFullDisk();
        } else if (choice < 95) {
            breakDisk();
        } else {
            restart();
        }
    }

    // ---- what goes wrong

    private void onFullDisk() {
        tell("full disk");
        disk.setCapacity(disk.usedBytes() + random.nextInt(300));
        for (int i = 0; i < 4; i++) {
            switch (random.nextInt(6)) {
                case 0 -> cut();
                case 1 -> raiseWatermark();
                case 2 -> beginAnew();
                case 3 -> retain();
                case 4 -> compact();
                default -> append();
            }
            check();
        }
        disk.setCapacity(Long.MAX_VALUE);
    }

    /** An operation ends in the middle with an I/O error; the node is killed, or opens the log again by itself. */
    private void breakDisk() {
        tell("I/O error");
        SequenceHistory before = new SequenceHistory(history);
        long startBefore = start;
        int what = random.nextInt(8);
        disk.failAfter(random.nextInt(25));
        try {
            switch (what) {
                case BEGIN_ANEW -> beginAnew();
                case 1 -> {
                    if (durable) {
                        flushIfDue();
                    } else {
                        flush();
                    }
                }
                case 2 -> compact();
                case 3 -> retain();
                case 4 -> directories.forEach(LogDirectory::checkpoint);
                case 5 -> cut();
                default -> append();
            }
            disk.failAfter(Long.MAX_VALUE);
        } catch (StorageException expected) {
            disk.failAfter(Long.MAX_VALUE);
            trace.add("  failed: " + expected.getMessage());
            unforced.add(before);
            start = Math.min(start, startBefore);
            halfGone = what == BEGIN_ANEW;
            afterFailure();
            if (halfGone) {
                // What is left of a log that was being deleted says nothing; the leader has it begin anew once more.
                halfGone = false;
                beginAnew();
            }
        }
    }

    private void afterFailure() {
        if (random.nextBoolean()) {
            trace.add("  opened again");
            log.abandon();
            log = directories.get(home).openLog(PARTITION, topic, config, now);
            adopt(true);
        } else {
            trace.add("  killed");
            disk.processGone();
            start(true);
        }
    }

    private void restart() {
        boolean orderly = random.nextInt(3) == 0;
        boolean power = !orderly && random.nextBoolean();
        tell(orderly ? "orderly end" : power ? "power failure" : "kill");
        if (orderly) {
            directories.forEach(LogDirectory::close);
            forced(history.entries().isEmpty() ? start : log.view().logEndOffset());
        }
        if (power) {
            if (random.nextBoolean()) {
                disk.powerGone(random);
            } else {
                disk.powerGone();
            }
        } else {
            disk.processGone();
        }
        if (random.nextInt(4) == 0) {
            trace.add("  a start that ends before logs are opened");
            ROOTS.stream()
                    .map(root -> LogDirectory.open(disk, root, LogDirectoryOptions.DEFAULT))
                    .toList()
                    .forEach(LogDirectory::close);
        }
        start(power);
    }

    private void start(boolean mayHaveLost) {
        later.clear();
        begun.clear();
        reclaims.clear();
        directories.clear();
        ROOTS.forEach(root -> directories.add(LogDirectory.open(disk, root, LogDirectoryOptions.DEFAULT)));
        SecondLogs.remove(directories).forEach(Deletion::run);
        for (int i = 0; i < directories.size(); i++) {
            LogDirectory directory = directories.get(i);
            directory.writeAhead().start(WRITE_AHEAD_BYTES, reclaims::add);
            directory
                    .futures()
                    .found()
                    .forEach(copy -> directory.futures().discard(copy).run());
            if (directory.found().stream().anyMatch(found -> found.topicId().equals(topic))) {
                home = i;
            }
        }
        log = directories.get(home).openLog(PARTITION, topic, config, now);
        adopt(mayHaveLost);
    }

    /** Finds out which of the possible histories the log has, and goes on with it. */
    private void adopt(boolean mayHaveLost) {
        LogView view = log.view();
        if (halfGone) {
            start = view.logStartOffset();
            return;
        }
        Map<Long, Entry> read = SequenceChecks.read(view);
        List<SequenceHistory> possible = new ArrayList<>(List.of(history));
        if (mayHaveLost) {
            possible.addAll(unforced);
        }
        List<String> wrong = new ArrayList<>();
        for (SequenceHistory candidate : possible) {
            long needed = mayHaveLost ? Math.min(safeEnd, endOf(candidate)) : endOf(candidate);
            String difference =
                    candidate.compare(read, Math.max(start, view.logStartOffset()), view.logEndOffset(), compacted);
            if (difference.isEmpty() && view.logEndOffset() >= needed) {
                if (candidate != history) {
                    // Nobody knows how far this one was compacted.
                    compactedTo = view.logEndOffset();
                }
                history = new SequenceHistory(candidate);
                history.cutTo(view.logEndOffset());
                start = view.logStartOffset();
                safeEnd = Math.min(safeEnd, view.logEndOffset());
                return;
            }
            wrong.add(difference + ", ends at " + view.logEndOffset() + ", needed " + needed);
        }
        trace.add(SequenceChecks.files(disk));
        throw new AssertionError("none of the possible histories: " + wrong);
    }

    private static long endOf(SequenceHistory history) {
        return history.entries().isEmpty()
                ? 0
                : history.entries().get(history.entries().size() - 1).offset() + 1;
    }

    // ---- what must be true

    private void check() {
        LogView view = log.view();
        Map<Long, Entry> read = SequenceChecks.read(view);
        assertThat(history.compare(read, view.logStartOffset(), view.logEndOffset(), compacted))
                .isEmpty();
        assertThat(view.logStartOffset()).isEqualTo(start);
        SequenceChecks.lookups(view, read, between(view.logStartOffset(), view.logEndOffset()));
        SequenceChecks.transactions(view, read, history);
        if (trace.size() % 8 == 0) {
            SequenceChecks.indexes(log);
        }
        if (!begun.isEmpty() && random.nextInt(4) == 0) {
            trace.add("  a compaction from before goes on");
            run(begun.remove(0));
        }
    }
}
