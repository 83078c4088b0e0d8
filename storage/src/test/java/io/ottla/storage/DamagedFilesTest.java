package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.idempotent;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.epoch.LeaderEpochFile;
import io.ottla.storage.loading.SegmentInventory;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.segment.PartitionMetadataFile;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentList;
import io.ottla.storage.simulated.FileAccess;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opening and reading a log whose files are not what it wrote. */
class DamagedFilesTest extends LogFixture {
    private static final int BATCH_BYTES = batch("a").sizeInBytes();
    private static final Path LOG = file(0, SegmentFiles.LOG);
    private static final Path EPOCHS = FOLDER.resolve(LeaderEpochFile.NAME);

    /** Each sets the highest bit of one field: base offset, length, magic, last offset delta. */
    @ParameterizedTest
    @ValueSource(ints = {0, 8, 16, 23})
    void aNegativeFieldEndsTheLog(int field) {
        follow(at(0, 1, batch("a")), at(1, 1, batch("b")));
        damage(LOG, bytes -> bytes.put(BATCH_BYTES + field, (byte) 0x80));

        reopen();

        assertThat(disk.content(LOG)).hasSize(BATCH_BYTES);
    }

    /** The batch at offset 10 follows a gap. Only an intact batch within that gap shows that the 10 is the damage. */
    @ParameterizedTest
    @CsvSource({"5, -1, 1", "5, 16, 11", "5, 70, 11", "0, -1, 11", "11, -1, 12"})
    void aGapIsBelievedUnlessTheNextBatchContradictsIt(long nextOffset, int damagedByte, long endOffset) {
        follow(at(0, 1, batch("a")), at(10, 1, batch("b")), at(11, 1, batch("c")));
        commitAll();
        directory.checkpoint();
        damage(LOG, bytes -> {
            bytes.putLong(2 * BATCH_BYTES, nextOffset);
            if (damagedByte >= 0) {
                bytes.put(2 * BATCH_BYTES + damagedByte, (byte) 1);
            }
        });

        reopen();

        assertThat(log.view().logEndOffset()).isEqualTo(endOffset);
    }

    @Test
    void aDamagedTailIsCutAfterACleanShutdownToo() {
        append(log, batch("a"));
        directory.close();
        disk.setContent(LOG, Arrays.copyOf(disk.content(LOG), BATCH_BYTES + 10));

        reopen();
        append(log, batch("b"));

        assertThat(read(log.view(), 0)).containsExactly("0=a", "1=b");
    }

    @Test
    void aSegmentThatOverlapsTheOneBeforeIsDeleted() throws IOException {
        append(log, batch("a", "b", "c"));
        writeFile(file(1, SegmentFiles.LOG), at(1, 1, batch("other")).buffer());

        reopen();

        assertThat(read(log.view(), 0)).containsExactly("0=a", "1=b", "2=c");
        assertThat(disk.exists(file(1, SegmentFiles.LOG))).isFalse();
    }

    @Test
    void aGapBetweenSegmentsIsReadAcrossAndCutInto() throws IOException {
        append(log, batch("a"));
        directory.close();
        writeFile(file(10, SegmentFiles.LOG), at(10, 1, batch("b")).buffer());
        reopen();

        assertThat(read(log.view(), 5)).containsExactly("10=b");
        log.truncateTo(5);
        assertThat(log.view().logEndOffset()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1\n0\n",
                "0\nx\n",
                "0\n2\n1 0\n",
                "0\n1\n1\n",
                "0\n1\none 0\n",
                "0\n2\n4 0\n1 1\n",
                "0\n1\n-1 0\n"
            })
    void damagedEpochsAreReadFromTheBatches(String content) {
        follow(at(0, 1, batch("a")), at(1, 4, batch("b")));
        directory.close();
        disk.setContent(EPOCHS, Fixture.bytes(content));

        reopen();

        assertThat(log.view().epochOf(0)).hasValue(1);
        assertThat(disk.content(EPOCHS)).asString().isEqualTo("0\n2\n1 0\n4 1\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "version: 0",
                "version: 1\ntopic_id: AAAAAAAAAAcAAAAAAAAAKg\n",
                "version: 0\nid: AAAAAAAAAAcAAAAAAAAAKg\n",
                "version: 0\ntopic_id: ?\n"
            })
    void damagedMetadataNamesNoTopic(String content) throws IOException {
        disk.setContent(FOLDER.resolve(PartitionMetadataFile.NAME), Fixture.bytes(content));

        assertThat(PartitionMetadataFile.read(disk, FOLDER)).isEmpty();
    }

    @Test
    void aReadOfADamagedBatchNamesItsPosition() {
        List.of("a", "b", "c").forEach(value -> append(log, batch(value)));
        damage(LOG, bytes -> bytes.put(BATCH_BYTES + 16, (byte) 0));

        assertThatThrownBy(() -> log.view().read(1, 1, 3, true))
                .isInstanceOf(StorageException.class)
                .rootCause()
                .hasMessageContaining("no intact batch at position " + BATCH_BYTES);
    }

    @Test
    void aSegmentThatShrinksWhileItIsOpenFailsTheRead() {
        append(log, batch("a"));
        disk.setContent(LOG, new byte[10]);

        assertThatThrownBy(() -> read(log.view(), 0))
                .isInstanceOf(StorageException.class)
                .hasCauseInstanceOf(EOFException.class);
    }

    @Test
    void producersAreRebuiltOnlyFromWhatLiesBelowTheOffsetAskedFor() throws IOException {
        IntStream.range(0, 3).forEach(sequence -> append(log, idempotent(7, 0, sequence, "v")));
        directory.close();
        LogContext context = LogContext.create(disk, ROOT, LogDirectoryOptions.DEFAULT);
        SegmentList segments =
                new SegmentList(SegmentInventory.read(context, FOLDER).segments());

        ProducerStates producers = new ProducerReplay(context, FOLDER).load(segments, 2);

        assertThat(producers.summaries())
                .extracting(ProducerStateSummary::lastSequence)
                .containsExactly(1);
    }

    @Test
    void recoveryFailsWhereASealedSegmentGetsNoIndex() {
        append(log, batch("a"));
        roll();
        disk.beforeNext(FileAccess.WRITE, SegmentFiles.TIME_INDEX, failure(DiskErrors.NO_SPACE_LEFT));

        assertThatThrownBy(this::reopen).matches(DiskErrors::isShortage);
        reopen();
        assertThat(log.view().offsetForTimestamp(NOW)).isPresent();
    }

    @Test
    void recoveryFailsWhereTheDiskFailsUnderTheActiveSegmentsIndex() {
        append(log, batch("a"));
        disk.beforeNext(FileAccess.WRITE, SegmentFiles.TIME_INDEX, failure("Input/output error"));

        assertThatThrownBy(this::reopen).matches(DiskErrors::isOfTheDisk);
    }
}
