package io.ottla.storage;

import static io.ottla.storage.CompactionRig.batchOf;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendResult;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogConfigBuilder;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.storage.simulated.Interference;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** One open log on a simulated disk, and ways to damage and reopen it. */
abstract class LogFixture {
    static final Path FOLDER = ROOT.resolve(PARTITION.toString());

    final InMemoryDisk disk = new InMemoryDisk();
    LogDirectory directory = Fixture.directory(disk);
    PartitionLog log = Fixture.open(directory, LogConfig.DEFAULT);

    static Path file(long baseOffset, String kind) {
        return SegmentFiles.path(FOLDER, baseOffset, kind);
    }

    /** A changed copy of one batch, with the length and the checksum that fit it. */
    static MemoryRecords patched(MemoryRecords batch, Consumer<ByteBuffer> change) {
        ByteBuffer bytes = joined(batch).buffer();
        change.accept(bytes);
        bytes.putInt(8, bytes.limit() - BatchHeader.LENGTH_OVERHEAD);
        bytes.putInt(17, (int) BatchHeader.computeCrc(bytes, 0, bytes.limit()));
        return MemoryRecords.readableRecords(bytes);
    }

    /** The batch as a leader sends it. */
    static MemoryRecords at(long offset, int epoch, MemoryRecords batch) {
        return patched(batch, bytes -> BatchHeader.assign(bytes, 0, offset, epoch));
    }

    static MemoryRecords joined(MemoryRecords... batches) {
        ByteBuffer all = ByteBuffer.allocate(
                Stream.of(batches).mapToInt(MemoryRecords::sizeInBytes).sum());
        Stream.of(batches).forEach(batch -> all.put(batch.buffer()));
        return MemoryRecords.readableRecords(all.flip());
    }

    /** One record for each timestamp. */
    static MemoryRecords timed(long... timestamps) {
        return batchOf(LongStream.of(timestamps)
                .mapToObj(time -> Fixture.record("v", time))
                .toArray(SimpleRecord[]::new));
    }

    static Interference failure(String message) {
        return file -> {
            throw new IOException(message);
        };
    }

    void configure(Consumer<LogConfigBuilder> change) {
        LogConfigBuilder builder = log.config().toBuilder();
        change.accept(builder);
        log.updateConfig(builder.build());
    }

    AppendResult follow(MemoryRecords... batches) {
        return log.appendAsFollower(joined(batches), Integer.MAX_VALUE, NOW);
    }

    void roll() {
        int before = log.view().segmentCount();
        log.rollIfDue(NOW + 10 * log.config().segmentMs());
        assertThat(log.view().segmentCount()).isEqualTo(before + 1);
    }

    void commitAll() {
        log.updateHighWatermark(log.view().logEndOffset());
    }

    void damage(Path file, Consumer<ByteBuffer> change) {
        byte[] content = disk.content(file);
        change.accept(ByteBuffer.wrap(content));
        disk.setContent(file, content);
    }

    void writeFile(Path file, ByteBuffer content) throws IOException {
        AtomicFile.replace(disk, file, content);
    }

    /** Opens the directory and the log again, after a close or as after a kill. */
    void reopen() {
        disk.processGone();
        directory = Fixture.directory(disk);
        log = Fixture.open(directory, log.config());
    }

    void restart() {
        directory.close();
        reopen();
    }
}
