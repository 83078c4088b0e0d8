package io.ottla.multinode.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.harness.TlsPorts;
import io.ottla.multinode.workload.CommittedReader;
import io.ottla.multinode.workload.Load;
import io.ottla.multinode.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * A word count on Ottla's library, exactly once and with transactional stores. Its process is killed before each fault, and goes on
 * with its files. Every count of every word must come once and in order.
 */
public final class WordCountLoad implements Load {
    private static final int UNCOUNTED_MAX = 50;
    private static final Duration USUAL_COMMIT_INTERVAL = Duration.ofMillis(100);

    private final Peers peers = new Peers();
    private final AtomicLong counted = new AtomicLong();
    private final String topic;
    private final Workload.Traffic traffic;
    private final Map<String, Integer> written;
    private final String bootstrap;
    private final String counts;
    private final PeerProcess instance;
    private final LineWriter lines;
    private final CommittedReader reader;
    private volatile boolean running = true;
    private boolean passed;

    /** Creates the topics, and starts the application. The topic has its lines. */
    public static WordCountLoad start(String topic, Workload.Traffic traffic) {
        for (String name : List.of(topic, topic + "-counts")) {
            JavaClients.createTopic(traffic.bootstrap(), new NewTopic(name, 3, (short) 3));
        }
        return new WordCountLoad(topic, traffic, Map.of());
    }

    /** Begins with an empty state folder. The topic has these words already. */
    private WordCountLoad(String topic, Workload.Traffic traffic, Map<String, Integer> before) {
        this.topic = topic;
        this.traffic = traffic;
        written = new TreeMap<>(before);
        bootstrap = traffic.bootstrap();
        counts = topic + "-counts";
        Path dir = peers.folder(topic);
        Stream<String> own = Stream.of(
                bootstrap,
                dir.resolve("state").toString(),
                topic,
                counts,
                "application.id=" + topic,
                "num.stream.threads=1",
                "commit.interval.ms=" + traffic.pause(USUAL_COMMIT_INTERVAL).toMillis(),
                "request.timeout.ms=5000",
                "enable.transactional.statestores=true");
        Stream<String> tls = TlsPorts.settings(bootstrap).entrySet().stream().map(Object::toString);
        instance = peers.startOnOttlaStreams(
                dir, "WordCount.java", Stream.concat(own, tls).toArray(String[]::new));
        Semaphore room = new Semaphore(UNCOUNTED_MAX);
        lines = LineWriter.start(bootstrap, topic, room, 1);
        reader = CommittedReader.start(bootstrap, counts, count -> {
            counted.incrementAndGet();
            room.release();
        });
    }

    @Override
    public Map<Client, Long> progress() {
        synchronized (instance) {
            assertThat(!running || instance.isAlive())
                    .as("the word count has not given up")
                    .isTrue();
        }
        return Map.of(new Client(Work.TRANSACTIONS, "the word count in " + counts), counted.get() / UNCOUNTED_MAX);
    }

    @Override
    public void beforeFault() {
        synchronized (instance) {
            instance.kill9();
            instance.restart();
        }
    }

    @Override
    public void finish() {
        lines.finish().forEach((word, count) -> written.merge(word, count, Integer::sum));
        reader.awaitTotal(StreamsIT.total(written));
        running = false;
        instance.terminate();
        assertThat(StreamsIT.byWord(reader.finish(JavaClients.ends(bootstrap, counts))))
                .isEqualTo(StreamsIT.oneByOne(written));
        passed = true;
    }

    @Override
    public void goOnAfterRestore() {
        try (WordCountLoad next = new WordCountLoad(topic, traffic, written)) {
            next.reader.awaitTotal(StreamsIT.total(written) + UNCOUNTED_MAX);
            next.finish();
        }
    }

    @Override
    public void close() {
        running = false;
        peers.end(!passed);
    }
}
