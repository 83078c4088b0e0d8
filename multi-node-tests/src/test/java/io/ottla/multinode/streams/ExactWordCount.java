package io.ottla.multinode.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.workload.CommittedReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;

/** Two instances count words exactly once, while a test kills processes. */
final class ExactWordCount {
    private static final int UNCOUNTED_MAX = 300;
    /** More than can be in flight, so that reaching it proves new progress. */
    private static final int SOME = 700;

    private final String bootstrap;
    private final List<PeerProcess> instances = new ArrayList<>();
    private final LineWriter lines;
    private final CommittedReader counts;

    /** On Ottla's engine. */
    ExactWordCount(Peers peers, String bootstrap, String... settings) {
        this(peers, true, bootstrap, settings);
    }

    ExactWordCount(Peers peers, boolean ottla, String bootstrap, String... settings) {
        this.bootstrap = bootstrap;
        for (String name : List.of("one", "two")) {
            Path dir = peers.folder(name);
            List<String> arguments = new ArrayList<>(
                    List.of(bootstrap, dir.resolve("state").toString(), "lines", "counts", "num.stream.threads=1"));
            arguments.addAll(List.of(settings));
            String[] words = arguments.toArray(String[]::new);
            instances.add(
                    ottla
                            ? peers.startOnOttlaStreams(dir, "WordCount.java", words)
                            : peers.startSource(dir, "kafka-streams", "WordCount.java", words));
        }
        Awaitility.await()
                .atMost(Duration.ofSeconds(90))
                .until(() ->
                        instances.stream().allMatch(instance -> instance.log().contains("is RUNNING")));
        Semaphore room = new Semaphore(UNCOUNTED_MAX);
        lines = LineWriter.start(bootstrap, "lines", room, 1);
        counts = CommittedReader.start(bootstrap, "counts", count -> room.release());
        awaitProgress();
    }

    void awaitProgress() {
        counts.awaitMore(SOME);
    }

    void killAndRestartInstance() {
        instances.get(0).kill9();
        awaitProgress();
        instances.get(0).restart();
    }

    void assertExact() {
        Map<String, Integer> written = lines.finish();
        counts.awaitTotal(StreamsIT.total(written));
        assertThat(instances).as("instances that never gave up").allMatch(PeerProcess::isAlive);
        instances.forEach(PeerProcess::terminate);
        assertThat(StreamsIT.byWord(counts.finish(JavaClients.ends(bootstrap, "counts"))))
                .isEqualTo(StreamsIT.oneByOne(written));
    }
}
