package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.batchAt;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileHandles;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.loading.LogSurvey;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Positions just below 2 GiB. The file is sparse: its first batch is a header before a hole. */
@Tag("system")
@Tag("part:broker")
class LargestSegmentTest {
    private static final int BATCH_BYTES = batch("a").sizeInBytes();
    private static final int FILLER_BYTES = Integer.MAX_VALUE - 2 * BATCH_BYTES;
    private static final LogConfig CONFIG =
            LogConfig.builder().segmentBytes(Integer.MAX_VALUE).build();

    private final Logger loader = (Logger) LoggerFactory.getLogger(LogSurvey.class);
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

    @BeforeEach
    void listen() {
        logged.start();
        loader.addAppender(logged);
        loader.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() {
        loader.setLevel(null);
        loader.detachAppender(logged);
    }

    @Test
    void isRecoveredFilledToItsLastByteReadAndCut(@TempDir Path root) throws IOException {
        try (LogDirectory directory = LogDirectory.open(Disk.real(), root, LogDirectoryOptions.DEFAULT)) {
            PartitionLog empty = Fixture.open(directory, CONFIG);
            empty.abandon();
            writeFiller(SegmentFiles.path(empty.directory(), 0, SegmentFiles.LOG));

            PartitionLog log = Fixture.open(directory, CONFIG);
            append(log, batch("a"));
            append(log, batchAt(NOW + 1, "b"));
            assertThat(log.view().sizeInBytes()).isEqualTo(Integer.MAX_VALUE);
            assertThat(log.view().segmentCount()).isEqualTo(1);
            append(log, batch("c"));
            log.close();

            log = Fixture.open(directory, CONFIG);
            assertThat(log.view().segmentCount()).isEqualTo(2);
            assertThat(read(log.view(), 1)).containsExactly("1=a", "2=b", "3=c");
            assertThat(log.view().offsetForTimestamp(NOW + 1)).contains(new OffsetAndTimestamp(2, NOW + 1, 1));
            log.truncateTo(2);
            assertThat(read(log.view(), 1)).containsExactly("1=a");
        }
        assertThat(logged.list)
                .singleElement()
                .satisfies(
                        line -> assertThat(line.getFormattedMessage()).endsWith("checked the log up to this segment"));
    }

    @Test
    void takesNoByteMore() throws IOException {
        InMemoryDisk disk = new InMemoryDisk();
        disk.createDirectories(ROOT);
        Segment segment = Segment.create(new FileHandles(disk, 10, new PageCache(0)), ROOT, 0, NOW);
        segment.note(0, NOW, Integer.MAX_VALUE - BATCH_BYTES + 1, 0);

        assertThatThrownBy(() -> segment.write(batch("a").buffer()))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("less than 2 GiB");
        assertThat(disk.usedBytes()).isZero();
    }

    private static void writeFiller(Path file) throws IOException {
        ByteBuffer header = batch("a").buffer().limit(BatchHeader.BYTES);
        CRC32C crc = new CRC32C();
        crc.update(header.duplicate().position(BatchHeader.CRC_START));
        byte[] zeros = new byte[1 << 16];
        for (int left = FILLER_BYTES - BatchHeader.BYTES; left > 0; left -= zeros.length) {
            crc.update(zeros, 0, Math.min(left, zeros.length));
        }
        header.putInt(8, FILLER_BYTES - BatchHeader.LENGTH_OVERHEAD).putInt(17, (int) crc.getValue());
        try (FileChannel channel = Disk.real().open(file, Disk.Mode.READ_WRITE)) {
            Io.writeFully(channel, header, 0);
            Io.writeFully(channel, ByteBuffer.allocate(1), FILLER_BYTES - 1);
        }
    }
}
