package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.harness.Version;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Instances of Streams 0.4.0 and of today share a group, whichever leads, while a new version of the application comes and goes. */
@Tag("system")
@Tag("part:release")
class StreamsReleaseIT {
    private static final String PROGRAM = "RollingCount";
    private static final int KEYS = 60;
    private static final Pattern TASKS = Pattern.compile("runs (-?[0-9]+) tasks");

    @RegisterExtension
    final Peers peers = new Peers();

    private final Map<String, PeerProcess> instances = new TreeMap<>();
    private Path folder;
    private String bootstrap;
    private int rounds;

    @Test
    void tasksFollowTheLargerVersionAndCountsStayExact() {
        try (OttlaProcess node = OttlaProcess.start(NodeSettings.named("streams-release"))) {
            bootstrap = node.bootstrap();
            folder = peers.folder("application");
            JavaClients.createTopic(bootstrap, "clicks", 6, Map.of());
            JavaClients.createTopic(bootstrap, "counts", 1, Map.of());
            Programs.compile(PROGRAM, StreamsData.classPath(Version.V0_4_0), folder);

            // The first static member leads through all its restarts.
            deploy("a", Version.TODAY, false);
            awaitTasks(6);
            deploy("b", Version.V0_4_0, false);
            deploy("c", Version.V0_4_0, false);
            awaitTasks(2, 2, 2);
            deploy("a", Version.TODAY, true);
            awaitTasks(0, 3, 3);
            deploy("b", Version.TODAY, true);
            awaitTasks(6, 6, 0);
            deploy("a", Version.V0_4_0, false);
            awaitTasks(3, 0, 3);
            deploy("b", Version.TODAY, false);
            awaitTasks(2, 2, 2);
            node.closeAndForget();
        }
    }

    private void deploy(String name, Version library, boolean regroups) {
        Optional.ofNullable(instances.get(name)).ifPresent(PeerProcess::terminate);
        instances.put(
                name,
                peers.startOnClassPath(
                        peers.folder(name),
                        folder + File.pathSeparator + StreamsData.classPath(library),
                        PROGRAM,
                        bootstrap,
                        folder.resolve(name).toString(),
                        name,
                        String.valueOf(regroups)));
    }

    /** Then each key gets another record, which must count once. */
    private void awaitTasks(Integer... expected) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertThat(instances.values())
                        .extracting(StreamsReleaseIT::tasks)
                        .containsExactly(expected));
        rounds++;
        try (var producer = JavaClients.producer(bootstrap, Map.of())) {
            IntStream.range(0, KEYS)
                    .forEach(key -> producer.send(new ProducerRecord<>("clicks", "key-" + key, "value-" + key % 7)));
        }
        Awaitility.await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
            Map<String, String> counts = new HashMap<>();
            JavaClients.readAll(bootstrap, "counts").forEach(record -> counts.put(record.key(), record.value()));
            assertThat(counts.values()).hasSize(KEYS).containsOnly(String.valueOf(rounds));
        });
    }

    private static int tasks(PeerProcess instance) {
        return TASKS.matcher(instance.log())
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .reduce(-1, (earlier, later) -> later);
    }
}
