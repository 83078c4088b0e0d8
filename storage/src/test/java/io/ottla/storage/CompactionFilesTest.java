package io.ottla.storage;

import static io.ottla.storage.CompactionRig.COMPACTED;
import static io.ottla.storage.CompactionRig.compact;
import static io.ottla.storage.CompactionRig.put;
import static io.ottla.storage.CompactionRig.records;
import static io.ottla.storage.CompactionRig.seal;
import static io.ottla.storage.CompactionRig.table;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.marker;
import static io.ottla.storage.Fixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.cleaning.CompactionOwner;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.Test;

/** The files of a compaction: whose they are, when they go, and what becomes of the log when one of them fails. */
class CompactionFilesTest {
    private final InMemoryDisk disk = new InMemoryDisk();
    private final LogDirectory directory = Fixture.directory(disk);
    private final PartitionLog log = Fixture.open(directory, COMPACTED);

    @Test
    void aFailedFsyncOfASourceSegmentFailsTheNextFlush() {
        fill(log);
        disk.failNextForceOf(SegmentFiles.LOG);
        assertThatThrownBy(() -> compact(log, NOW)).isInstanceOf(ForceFailedException.class);

        assertThatThrownBy(() -> Fixture.flush(log)).isInstanceOf(ForceFailedException.class);
        assertThat(log.recoveryPoint()).isZero();
    }

    @Test
    void abortedTransactionsOfALaterSegmentOutliveTheFilesThatTheirsReplaces() {
        put(log, "a", "1");
        seal(log);
        Fixture.append(log, transactional(7, 0, 0, "x"));
        Fixture.appendMarker(log, marker(7, 0, ControlRecordType.ABORT, 0));
        log.updateHighWatermark(log.view().logEndOffset());
        seal(log);
        log.updateConfig(COMPACTED.toBuilder().segmentBytes(100_000).build());
        List<Deletion> later = new ArrayList<>();

        log.startCompaction(NOW)
                .run(
                        CompactionOptions.DEFAULT,
                        moved -> {},
                        deciding(compacted ->
                                log.replaceSegments(compacted).map(later::add).orElse(false)));
        assertThat(log.view().segmentCount()).isEqualTo(2);
        later.forEach(Deletion::run);

        assertThat(log.view().abortedTransactions(0, log.view().logEndOffset()).orElseThrow())
                .hasSize(1);
    }

    @Test
    void aCompactionOfADeletedTopicLeavesTheNewOneOfItsNameAlone() {
        fill(log);
        List<PartitionLog> renewed = new ArrayList<>();
        List<CompactedSegment> compacted = new ArrayList<>();
        IoThrottle deletingMeanwhile = moved -> {
            if (renewed.isEmpty() && !cleaned("").isEmpty()) {
                directory.deleteLog(log);
                renewed.add(directory.openLog(PARTITION, new Uuid(9, 9), COMPACTED, NOW));
                fill(renewed.get(0));
                renewed.get(0)
                        .startCompaction(NOW)
                        .run(CompactionOptions.DEFAULT, more -> {}, deciding(compacted::add));
            }
        };

        log.startCompaction(NOW).run(CompactionOptions.DEFAULT, deletingMeanwhile, deciding(refused -> false));
        Map<String, String> table = table(records(renewed.get(0).view()));
        compacted.forEach(
                each -> assertThat(renewed.get(0).replaceSegments(each)).isPresent());

        assertThat(table(records(renewed.get(0).view()))).isEqualTo(table);
    }

    @Test
    void segmentsAreNotGivenUpForACompactedOneThatIsNotThere() {
        fill(log);
        Map<String, String> table = table(records(log.view()));
        CompactionOwner losing = deciding(compacted -> {
            cleaned(SegmentFiles.LOG).forEach(this::delete);
            return log.replaceSegments(compacted).isPresent();
        });

        assertThatThrownBy(() -> log.startCompaction(NOW).run(CompactionOptions.DEFAULT, moved -> {}, losing))
                .isInstanceOf(StorageException.class);

        assertThat(table(records(log.view()))).isEqualTo(table);
    }

    @Test
    void anFsyncThatFailsIsAFailureOfTheDiskAndLeavesNoFiles() {
        fill(log);
        disk.failNextForceOf(SegmentFiles.CLEANED);

        assertThatThrownBy(() -> compact(log, NOW))
                .satisfies(failure -> assertThat(directory.isFailedBy(failure)).isTrue());

        assertThat(cleaned("")).isEmpty();
    }

    private static void fill(PartitionLog log) {
        for (int i = 0; i < 40; i++) {
            put(log, "key-" + i % 5, "value-" + i);
        }
        seal(log);
    }

    private List<Path> cleaned(String kind) {
        return disk.files().stream()
                .filter(file -> file.startsWith(ROOT) && file.toString().endsWith(SegmentFiles.CLEANED))
                .filter(file -> file.toString().contains(kind))
                .toList();
    }

    private void delete(Path file) {
        try {
            disk.delete(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static CompactionOwner deciding(Predicate<CompactedSegment> decision) {
        return new CompactionOwner() {
            @Override
            public boolean replace(CompactedSegment compacted) {
                return decision.test(compacted);
            }

            @Override
            public void finish(LogCompaction compaction, long endOffset) {}
        };
    }
}
