package io.ottla.protocol.net;

import io.ottla.protocol.Sizes;
import io.ottla.storage.LogSlice;
import io.ottla.storage.ReadResult;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.partition.PartitionLog;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A real log on a real disk, to take slices from. */
public final class LogSlices implements AutoCloseable {
    private final Random random = new Random(7);
    private final LogDirectory directory;
    private final PartitionLog log;

    public LogSlices(Path folder) {
        directory = LogDirectory.open(Disk.real(), folder, LogDirectoryOptions.DEFAULT);
        log = directory.openLog(
                new TopicPartition("t", 0),
                Uuid.randomUuid(),
                LogConfig.builder().maxMessageBytes(Integer.MAX_VALUE).build(),
                0);
        log.startLeaderEpoch(0);
    }

    /** A slice of one batch with a record of so many bytes. */
    public LogSlice slice(int valueBytes) {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        long offset = log.view().logEndOffset();
        log.appendAsLeader(batch(value), AppendContext.client(0, 1L));
        ReadResult read = log.view().read(offset, Integer.MAX_VALUE, Long.MAX_VALUE, true);
        return ((ReadResult.Read) read).slice();
    }

    /** A slice of exactly so many bytes. */
    public LogSlice sliceOfLength(int bytes) {
        return slice(Sizes.paddingFor(bytes, padding -> batch(new byte[padding])));
    }

    private static MemoryRecords batch(byte[] value) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1L, value));
    }

    /** Cuts the whole log off. */
    public void cut() {
        log.truncateTo(0);
    }

    /** The bytes of a slice, which stays as it is. */
    public static ByteBuffer bytesOf(LogSlice slice) {
        ByteBuffer bytes = ByteBuffer.allocate(slice.length());
        slice.copyTo(bytes);
        return bytes.flip();
    }

    /** Files that are open now, those in use by slices among them. */
    int openFiles() {
        return directory.openFiles();
    }

    @Override
    public void close() {
        log.close();
        directory.close();
    }
}
