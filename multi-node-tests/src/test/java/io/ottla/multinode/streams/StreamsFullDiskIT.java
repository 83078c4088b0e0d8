package io.ottla.multinode.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterExtension;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.harness.SmallDisk;
import io.ottla.multinode.workload.CommittedReader;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A full state disk stops the application, even if its handler skips failed records. After a restart the counts are exact. */
@Tag("long")
@Tag("part:streams")
class StreamsFullDiskIT {
    private static final int UNCOUNTED_MAX = 300;

    @RegisterExtension
    static final ClusterExtension EXTENSION = ClusterExtension.of(3);

    @RegisterExtension
    final Peers peers = new Peers();

    private final ClusterOfProcesses cluster = EXTENSION.cluster();

    @Test
    void failsWithTheCauseAndCountsExactlyOnceThereIsRoom() {
        StreamsIT.createTopics(cluster);
        try (SmallDisk disk = SmallDisk.mount(128)) {
            PeerProcess application = peers.startOnOttlaStreams(
                    peers.folder("application"),
                    "WordCount.java",
                    cluster.bootstrap(),
                    disk.folder("state").toString(),
                    "lines",
                    "counts",
                    "num.stream.threads=1",
                    "processing.exception.handler=org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler");
            try {
                countThroughFullDisk(application, disk);
            } finally {
                // A disk with open files cannot be unmounted.
                if (application.isAlive()) {
                    application.kill9();
                }
            }
        }
    }

    private void countThroughFullDisk(PeerProcess application, SmallDisk disk) {
        Semaphore room = new Semaphore(UNCOUNTED_MAX);
        LineWriter lines = LineWriter.start(cluster.bootstrap(), "lines", room, 1);
        CommittedReader counts = CommittedReader.start(cluster.bootstrap(), "counts", count -> room.release());
        counts.awaitMore(2 * UNCOUNTED_MAX);

        disk.fillUp();
        // The stores write their files every 30 s.
        Awaitility.await().atMost(Duration.ofSeconds(120)).until(() -> !application.isAlive());
        assertThat(application.log())
                .contains("is ERROR", "RocksDB failed in " + disk.folder("state"), "No space left");

        disk.free();
        application.restart();
        counts.awaitMore(2 * UNCOUNTED_MAX);
        Map<String, Integer> written = lines.finish();
        counts.awaitTotal(StreamsIT.total(written));
        application.terminate();
        assertThat(StreamsIT.byWord(counts.finish(JavaClients.ends(cluster.bootstrap(), "counts"))))
                .isEqualTo(StreamsIT.oneByOne(written));
    }
}
