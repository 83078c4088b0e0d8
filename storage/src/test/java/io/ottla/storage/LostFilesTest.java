package io.ottla.storage;

import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.TOPIC_ID;
import static io.ottla.storage.Fixture.appendMany;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.segment.PartitionMetadataFile;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import org.apache.kafka.common.TopicIdPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a directory says of a partition's folder that has lost files. */
class LostFilesTest extends LogFixture {
    @ParameterizedTest
    @CsvSource({
        "false, false, '', true",
        "true, false, '', false",
        "false, true, '', false",
        "false, false, 'version: 0\ntopic_id: 5L6g', true",
        "false, false, 'version: 0\ntopic_id: 5L6g\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0', true",
        "false, false, 'version: 0\ntopic_id: 5L6g3nShT-eMCtK--X86s!\n', false",
        "false, false, damaged, false"
    })
    void onlyTornMetadataAfterACrashBeforeTheFirstFlushIsHarmless(
            boolean clean, boolean flushed, String metadata, boolean harmless) {
        appendMany(log, 2);
        if (flushed) {
            Fixture.flush(log);
            directory.checkpoint();
        }
        if (clean) {
            directory.close();
        }
        disk.setContent(FOLDER.resolve(PartitionMetadataFile.NAME), Fixture.bytes(metadata));
        disk.processGone();

        LogDirectory opened = Fixture.directory(disk);

        assertThat(opened.found()).isEmpty();
        assertThat(opened.neverFlushed().contains(PARTITION)).isEqualTo(harmless);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "2, true"})
    void aFolderWithoutSegmentsIsALogOnlyIfAllItsRecordsWereDeleted(long logStart, boolean isLog) throws IOException {
        appendMany(log, 2);
        commitAll();
        log.advanceLogStart(logStart);
        directory.close();
        disk.delete(file(0, SegmentFiles.LOG));

        assertThat(Fixture.directory(disk)
                        .find(new TopicIdPartition(TOPIC_ID, PARTITION))
                        .isPresent())
                .isEqualTo(isLog);
    }

    @Test
    void aLogThatLostFlushedRecordsSaysSoOnce() {
        appendMany(log, 2);
        restart();
        assertThat(directory.takeShortened(PARTITION)).isFalse();
        directory.close();
        disk.setContent(file(0, SegmentFiles.LOG), new byte[0]);

        reopen();

        assertThat(directory.takeShortened(PARTITION)).isTrue();
        assertThat(directory.takeShortened(PARTITION)).isFalse();
    }
}
