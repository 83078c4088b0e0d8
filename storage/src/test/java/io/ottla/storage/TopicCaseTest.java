package io.ottla.storage;

import static io.ottla.storage.DurableLogs.DURABLE;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.FoundLog;
import io.ottla.storage.directory.FutureLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.directory.StoppedLog;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.CaseFoldingDisk;
import io.ottla.storage.simulated.InMemoryDisk;
import io.ottla.storage.writeahead.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Topics whose names differ only in case, on a volume that ignores it. */
class TopicCaseTest {
    private static final List<String> NAMES = List.of("orders", "Orders", "ORDERS");

    private final InMemoryDisk memory = new InMemoryDisk();
    private final Disk disk = new CaseFoldingDisk(memory);

    private static TopicIdPartition id(String topic) {
        return new TopicIdPartition(new Uuid(1, topic.hashCode()), new TopicPartition(topic, 0));
    }

    private static LogDirectory directory(Disk disk) {
        LogDirectory directory = Fixture.directory(disk);
        directory.writeAhead().start(WriteAheadLog.FILE_BYTES, Runnable::run);
        return directory;
    }

    private static PartitionLog open(LogDirectory directory, String topic) {
        return directory.openLog(id(topic).topicPartition(), id(topic).topicId(), DURABLE, NOW);
    }

    /** The second record is only in the write-ahead log. */
    private static PartitionLog filled(LogDirectory directory, String topic) {
        PartitionLog log = open(directory, topic);
        for (int count = 0; count < 2; count++) {
            DurableLogs.append(log, 1, topic);
            FlushTicket ticket = log.prepareDueFlush(NOW);
            ticket.force();
            log.flushed(ticket);
        }
        return log;
    }

    private void assertOwnRecordsAfterPowerFailure(List<String> topics) {
        memory.powerGone();
        LogDirectory after = directory(disk);
        assertThat(after.found())
                .extracting(log -> log.partition().topic())
                .containsExactlyInAnyOrderElementsOf(topics);
        for (String topic : topics) {
            assertThat(Fixture.read(open(after, topic).view(), 0)).containsExactly("0=" + topic, "1=" + topic);
        }
    }

    @Test
    void eachKeepsItsOwnRecords() {
        LogDirectory directory = directory(disk);
        NAMES.forEach(topic -> filled(directory, topic));

        assertOwnRecordsAfterPowerFailure(NAMES);
    }

    @Test
    void aVolumeThatKnowsCaseHasKafkasNames() {
        LogDirectory directory = directory(memory);

        assertThat(NAMES).allMatch(topic -> filled(directory, topic).directory().equals(ROOT.resolve(topic + "-0")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "Orders"})
    void deletingOneSparesTheOthersAndItMayReturn(String deleted) {
        LogDirectory directory = directory(disk);
        NAMES.forEach(topic -> filled(directory, topic));

        directory.deleteIfThere(id(deleted)).orElseThrow().run();
        filled(directory, deleted);

        assertOwnRecordsAfterPowerFailure(NAMES);
    }

    @Test
    void settingOneAsideSparesTheOther() {
        LogDirectory before = directory(disk);
        List.of("orders", "Orders").forEach(topic -> filled(before, topic));
        before.close();
        LogDirectory directory = directory(disk);

        FoundLog unclaimed = directory.find(id("Orders")).orElseThrow();
        directory.strays().setAside(unclaimed, NOW);
        directory.strays().deleteOlderThan(Long.MAX_VALUE);

        assertOwnRecordsAfterPowerFailure(List.of("orders"));
    }

    @Test
    void aMoveTakesNoFolderOfTheOther() {
        LogDirectory target = directory(disk);
        filled(target, "orders");
        LogDirectory source = LogDirectory.open(disk, Path.of("/other"), LogDirectoryOptions.DEFAULT);
        PartitionLog log = filled(source, "Orders");
        FutureLog copy = target.futures().create(log.partition(), log.topicId(), DURABLE, log.view(), NOW);
        copy.append(copy.read(log.view(), 1 << 20).orElseThrow(), NOW);

        target.futures().promote(copy, log, source, 1, NOW);

        assertOwnRecordsAfterPowerFailure(List.of("orders", "Orders"));
    }

    @Test
    void aSalvageReadsTheFolderThatItIsGiven() throws IOException {
        LogDirectory directory = directory(disk);
        Path other = filled(directory, "orders").directory();
        Path folder = filled(directory, "Orders").directory();
        directory.close();
        memory.deny(SegmentFiles.path(other, 0, SegmentFiles.LOG), Disk.Mode.values());

        try (StoppedLog stopped = new StoppedLog(disk, folder)) {
            assertThat(stopped.planSalvage(Map.of()).losses()).isEmpty();
        }
    }

    @Test
    void aFolderOfAnotherTopicThatAppearsLaterIsSetAside() throws IOException {
        LogDirectory elsewhere = LogDirectory.open(memory, Path.of("/other"), LogDirectoryOptions.DEFAULT);
        Path foreign = filled(elsewhere, "payments").directory();
        elsewhere.close();
        LogDirectory directory = directory(memory);
        memory.rename(foreign, ROOT.resolve("orders-0"));

        assertThat(open(directory, "orders").view().logEndOffset()).isZero();
        assertThat(directory.strays().bytes()).isPositive();
    }
}
