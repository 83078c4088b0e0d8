package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Retention and fsyncs of a replica that fail or stand still are findings until they succeed. */
class BackgroundWorkTest extends PartitionActorFixture {
    private static final LogConfig FLUSHED =
            LogConfig.builder().flushMessages(1).build();

    private final InMemoryDisk disk = new InMemoryDisk();
    private final BlockingQueue<Runnable> fsyncs = new LinkedBlockingQueue<>();

    @BeforeEach
    void useTheFaultDisk() {
        directory.close();
        directory = LogDirectory.open(disk, folder, LogDirectoryOptions.DEFAULT);
    }

    @Test
    void retentionThatFindsTheDiskFull() throws Exception {
        start(LogConfig.builder().retentionMs(1).build(), 1);
        lead(0, List.of(NODE));
        append("expired", ACKS_ALL, -1);
        answer();
        disk.setCapacity(disk.usedBytes());

        maintain();

        await().untilAsserted(() -> assertThat(findings(0)).containsExactly("retention: the disk is full"));

        disk.setCapacity(Long.MAX_VALUE);
        maintain();

        await().until(() -> findings(0).isEmpty() && view().logStartOffset() == 1);
    }

    @Test
    void anFsyncThatNeverEnds() throws Exception {
        start(FLUSHED, 1, fsyncs::add);
        lead(0, List.of(NODE));
        append("waits", ACKS_LEADER, -1);
        Runnable fsync = fsyncs.poll(10, TimeUnit.SECONDS);

        assertThat(findings(0)).isEmpty();
        assertThat(findings(WorkWatch.STALL_TIMEOUT_MS))
                .singleElement()
                .asString()
                .startsWith("flush: no progress");

        fsync.run();

        assertThat(findings(WorkWatch.STALL_TIMEOUT_MS)).isEmpty();
    }

    @Test
    void aFailedFsyncOutlastsTheReopeningAndIsRepeatedWithoutANewRecord() throws Exception {
        start(FLUSHED, 1, fsyncs::add);
        lead(0, List.of(NODE));
        append("not forced", ACKS_LEADER, -1);
        Runnable fsync = fsyncs.poll(10, TimeUnit.SECONDS);
        disk.refuseNextOpen();

        fsync.run();

        await().until(() -> failures.poll() != null);
        handle.tell(new Partition.Configure(
                new PartitionActor.Settings(LogConfig.DEFAULT, new ReplicationRules(1, 30_000))));
        await().until(() -> handle.view() != null);
        assertThat(findings(0)).singleElement().asString().startsWith("flush").contains("Too many open files");

        maintain();
        fsyncs.poll(10, TimeUnit.SECONDS).run();

        assertThat(findings(0)).isEmpty();
    }

    private void maintain() {
        handle.tell(new Partition.Maintain(System.currentTimeMillis() + 60_000));
    }

    private List<String> findings(long laterMs) {
        List<Finding> findings = new ArrayList<>();
        handle.work().look(handle.id().topicPartition(), Uptime.ms() + laterMs, findings::add);
        return findings.stream()
                .map(found -> found.kind().label() + ": " + found.reason())
                .toList();
    }
}
