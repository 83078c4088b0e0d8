package io.ottla.storage.directory;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static io.ottla.storage.Fixture.SMALL;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.Fixture;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.disk.DirectoryEntry;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.PartitionMetadataFile;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class StrayLogsTest {
    private final InMemoryDisk disk = new InMemoryDisk();

    @Test
    void anUnclaimedLogIsKeptUnderANameThatTellsSinceWhen() {
        LogDirectory directory = directoryWithALog("a");

        assertThat(directory.strays().bytes()).isZero();

        directory.strays().setAside(directory.found().get(0), NOW);
        directory.strays().deleteOlderThan(NOW - 1);

        assertThat(directory.strays().bytes()).isGreaterThan(batch("a").sizeInBytes());
        assertThat(directory.found()).isEmpty();
        assertThat(strays()).singleElement().asString().matches("/logs/orders-0\\.20231114T221320Z\\.\\w{8}-stray");
    }

    @Test
    void theLoggedStepsRestoreTheRecordsInANewTopic() throws Exception {
        Uuid newTopic = new Uuid(9, 9);
        LogDirectory directory = directoryWithALog("a");
        Path folder = directory.openLog(Fixture.PARTITION, newTopic, SMALL, NOW).directory();
        directory.close();

        for (DirectoryEntry file : disk.list(folder)) {
            if (!file.name().equals(PartitionMetadataFile.NAME)) {
                disk.delete(folder.resolve(file.name()));
            }
        }
        disk.rename(
                SegmentFiles.path(strays().get(0), 0, SegmentFiles.LOG),
                SegmentFiles.path(folder, 0, SegmentFiles.LOG));

        PartitionLog restored = Fixture.directory(disk).openLog(Fixture.PARTITION, newTopic, SMALL, NOW);
        restored.startLeaderEpoch(0);
        restored.appendAsLeader(batch("b"), AppendContext.client(0, NOW));
        assertThat(read(restored.view(), 0)).containsExactly("0=a", "1=b");
    }

    @Test
    void anUnclaimedLogIsDeletedWhenItsTimeIsOver() {
        LogDirectory directory = directoryWithALog("a");
        directory.strays().setAside(directory.found().get(0), NOW);

        directory.strays().deleteOlderThan(NOW + 1_000);

        assertThat(strays()).isEmpty();
    }

    @Test
    void aLogOfAnEarlierStartBecomesACutTailAndKeepsItsTime() {
        LogDirectory directory = directoryWithALog("a");
        directory.strays().setAside(directory.found().get(0), NOW);
        directory.close();
        directory = Fixture.directory(disk);

        directory.strays().markAsCutSince(Instant.ofEpochMilli(NOW + 1_000));
        assertThat(directory.strays().cutTails()).isEmpty();
        directory.strays().markAsCutSince(Instant.ofEpochMilli(NOW - 1_000));
        List<Path> marked = directory.strays().cutTails();
        directory.strays().markAsCutSince(Instant.ofEpochMilli(NOW - 1_000));
        directory.close();

        assertThat(marked).isEqualTo(strays());
        assertThat(marked).singleElement().asString().matches("/logs/orders-0\\.20231114T221320Z\\.cut_\\w+-stray");
        assertThat(Fixture.directory(disk).strays().cutTails()).isEqualTo(marked);
    }

    @Test
    void neverDeletesALogOfUnknownTopic() {
        directoryWithALog("a");
        disk.processGone();
        disk.setContent(ROOT.resolve("orders-0").resolve(PartitionMetadataFile.NAME), new byte[0]);
        LogDirectory directory = Fixture.directory(disk);

        directory.strays().deleteOlderThan(Long.MAX_VALUE);

        assertThat(strays()).hasSize(1);
    }

    @Test
    void anEmptyLogIsDeletedAtOnce() {
        LogDirectory directory = directoryWithALog();

        directory.strays().setAside(directory.found().get(0), NOW);

        assertThat(strays()).isEmpty();
        assertThat(disk.exists(ROOT.resolve("orders-0"))).isFalse();
    }

    private LogDirectory directoryWithALog(String... values) {
        LogDirectory directory = Fixture.directory(disk);
        PartitionLog log = Fixture.open(directory, SMALL);
        if (values.length > 0) {
            append(log, batch(values));
        }
        directory.close();
        return Fixture.directory(disk);
    }

    private List<Path> strays() {
        return disk.files().stream()
                .map(Path::getParent)
                .filter(folder -> folder.toString().endsWith("-stray"))
                .distinct()
                .toList();
    }
}
