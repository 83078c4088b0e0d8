package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.Fixture;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Fsyncs;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class DirectoryWorkTest {
    @Test
    void checkpointsThatFindTheDiskFullAreAWarningUntilTheyAreWritten() {
        InMemoryDisk disk = new InMemoryDisk();
        try (LogDirectory directory = LogDirectory.open(disk, Path.of("/logs"), LogDirectoryOptions.DEFAULT)) {
            directory.openLog(new TopicPartition("orders", 0), Uuid.randomUuid(), LogConfig.DEFAULT, 0);
            DirectoryWork work = new DirectoryWork(directory);
            disk.setCapacity(disk.usedBytes());

            work.checkpoint();

            assertThat(findings(work)).singleElement().satisfies(found -> {
                assertThat(found.kind()).isEqualTo(WarningKind.FLUSH);
                assertThat(found.reason()).contains("checkpoints", "full");
            });

            disk.setCapacity(Long.MAX_VALUE);
            work.checkpoint();

            assertThat(findings(work)).isEmpty();
        }
    }

    @Test
    void slowFsyncsAreAWarningUntilProbesFindTheIdleDiskQuick() {
        try (LogDirectory directory = Fixture.directory(new InMemoryDisk())) {
            DirectoryWork work = new DirectoryWork(directory);
            Fsyncs fsyncs = directory.watch().fsyncs();
            work.timeFsyncs();
            assertThat(fsyncs.awaited()).as("the probe at the start").isEqualTo(2);

            for (int second = 0; second < 30; second++) {
                fsyncs.add(Fsyncs.Kind.SHARED, 80_000_000);
                work.timeFsyncs();
            }
            assertThat(findings(work)).singleElement().satisfies(found -> {
                assertThat(found.kind()).isEqualTo(WarningKind.SLOW_FSYNC);
                assertThat(found.reason()).contains("80 ms");
            });

            for (int second = 0; second < 10; second++) {
                work.timeFsyncs();
            }
            assertThat(findings(work)).isEmpty();
        }
    }

    @Test
    void aCutOfCommittedRecordsIsAWarningUntilTheirFolderIsGone() {
        InMemoryDisk disk = new InMemoryDisk();
        try (LogDirectory directory = Fixture.directory(disk)) {
            PartitionLog log = Fixture.open(directory, LogConfig.DEFAULT);
            List.of("a", "b", "c").forEach(value -> Fixture.append(log, Fixture.batch(value)));
            log.cuts().truncateTo(2, 2, Fixture.NOW);
            assertThat(findings(new DirectoryWork(directory))).isEmpty();

            log.cuts().truncateTo(1, 2, Fixture.NOW);
            assertThat(findings(new DirectoryWork(directory)))
                    .extracting(Finding::kind)
                    .containsExactly(WarningKind.CUT_RECORDS);
        }
        try (LogDirectory restarted = Fixture.directory(disk)) {
            DirectoryWork work = new DirectoryWork(restarted);
            work.checkpoint();
            assertThat(findings(work)).singleElement().matches(found -> disk.exists(Path.of(found.subject())));

            work.deleteUnclaimedSince(Fixture.NOW + 1_000);
            work.checkpoint();

            assertThat(findings(work)).isEmpty();
        }
    }

    private static List<Finding> findings(DirectoryWork work) {
        List<Finding> findings = new ArrayList<>();
        work.look(Uptime.ms(), findings::add);
        return findings;
    }
}
