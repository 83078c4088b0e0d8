package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The durable logs of one directory, with a write-ahead log whose background work waits until a test runs it. */
final class DurableLogs {
    static final LogConfig DURABLE =
            LogConfig.builder().flushMessages(1).fileDeleteDelayMs(0).build();
    /** A size of the write-ahead files that a few rounds fill. */
    static final int SMALL_FILE = 1_000;

    final LogDirectory directory;
    final List<PartitionLog> logs = new ArrayList<>();
    final List<Runnable> background = new ArrayList<>();

    DurableLogs(InMemoryDisk disk, int count, LogConfig config, int fileBytes) {
        this(Fixture.directory(disk), count, config, fileBytes);
    }

    DurableLogs(LogDirectory directory, int count, LogConfig config, int fileBytes) {
        this.directory = directory;
        directory.writeAhead().start(fileBytes, background::add);
        IntStream.range(0, count).forEach(number -> logs.add(open(number, config)));
    }

    /** Each log has the record "first". The first flush of a log forces its own files. */
    static DurableLogs started(InMemoryDisk disk, int count, int fileBytes) {
        DurableLogs durable = new DurableLogs(disk, count, DURABLE, fileBytes);
        assertThat(durable.write("first")).isZero();
        return durable;
    }

    static DurableLogs started(InMemoryDisk disk, int count) {
        return started(disk, count, WriteAheadLog.FILE_BYTES);
    }

    static DurableLogs afterPowerFailure(InMemoryDisk disk, int count) {
        disk.powerGone();
        return new DurableLogs(disk, count, DURABLE, WriteAheadLog.FILE_BYTES);
    }

    static MemoryRecords batchWith(int valueBytes) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(NOW, new byte[valueBytes]));
    }

    PartitionLog open(int number, LogConfig config) {
        return directory.openLog(new TopicPartition("orders", number), Fixture.TOPIC_ID, config, NOW);
    }

    static void append(PartitionLog log, int leaderEpoch, String value) {
        assertThat(log.appendAsLeader(Fixture.batch(value), AppendContext.client(leaderEpoch, NOW)))
                .isInstanceOf(AppendResult.Appended.class);
    }

    /** Appends the value to every log, and acknowledges it. Returns how many flushes were written ahead. */
    int write(String value) {
        logs.forEach(log -> append(log, 1, value));
        return flush();
    }

    /** One round of the flushes that are due. Returns how many were written ahead. */
    int flush() {
        List<PartitionLog> due =
                logs.stream().filter(log -> log.isFlushDue(NOW)).toList();
        List<FlushTicket> tickets =
                due.stream().map(log -> log.prepareDueFlush(NOW)).toList();
        tickets.forEach(FlushTicket::force);
        IntStream.range(0, due.size()).forEach(index -> due.get(index).flushed(tickets.get(index)));
        return (int) tickets.stream().filter(FlushTicket::isWrittenAhead).count();
    }

    void runBackground() {
        while (!background.isEmpty()) {
            background.remove(0).run();
        }
    }

    List<String> values(int number) {
        LogView view = logs.get(number).view();
        return Fixture.read(view, view.logStartOffset());
    }
}
