package io.ottla.storage;

import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileNamesTest extends LogFixture {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "09223372036854775808",
                "09999999999999999999",
                "10000000000000000000",
                "0000000000000000000x",
                "-0000000000000000001"
            })
    void aFileWhoseNameIsNoOffsetIsLeftAlone(String name) throws IOException {
        append(log, batch("a"));
        Path foreign = FOLDER.resolve(name + SegmentFiles.LOG);
        AtomicFile.replace(disk, foreign, "something else");

        reopen();

        assertThat(read(log.view(), 0)).containsExactly("0=a");
        assertThat(disk.exists(foreign)).isTrue();
    }

    @Test
    void theLargestOffsetHasAName() {
        String name = file(Long.MAX_VALUE, SegmentFiles.LOG).getFileName().toString();

        assertThat(SegmentFiles.offset(name, SegmentFiles.LOG)).hasValue(Long.MAX_VALUE);
    }

    @Test
    void foldersThatOnlyResembleDeletedOrUnclaimedOnesAreNeither() {
        assertThat(PartitionFolder.isDeleted("to-delete")).isFalse();
        assertThat(PartitionFolder.straySince("app.20261231T235959Z.orders-0")).isEmpty();
        assertThat(PartitionFolder.straySince("app.orders-0.01ab-stray")).isEmpty();
    }
}
