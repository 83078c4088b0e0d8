package io.ottla.multinode.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.harness.TlsPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A Streams application with final results. Window n has n + 1 records, and a run leaves its last window open. */
public final class FinalWindows {
    private static final String INPUT = "final-windows";
    private static final String OUTPUT = "final-windows-counts";
    private static final long FIRST_MS = System.currentTimeMillis() / 1_000 * 1_000 - 600_000;

    private FinalWindows() {}

    /** Writes these windows, and runs the application with an empty state folder until each closed window has its one result. */
    public static void count(String bootstrap, int from, int to) {
        if (from == 0) {
            List.of(INPUT, OUTPUT)
                    .forEach(name -> JavaClients.createTopic(bootstrap, new NewTopic(name, 1, (short) 3)));
        }
        Map<String, Object> client = new HashMap<>(TlsPorts.settings(bootstrap));
        client.put("bootstrap.servers", bootstrap);
        try (Producer<String, String> producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            IntStream.range(from, to)
                    .forEach(window -> IntStream.rangeClosed(0, window)
                            .forEach(number -> producer.send(
                                    new ProducerRecord<>(INPUT, 0, FIRST_MS + 1_000L * window + number, "key", ""))));
        }
        Peers peers = new Peers();
        boolean passed = false;
        try {
            Path dir = peers.folder(INPUT + "-" + from);
            PeerProcess instance = peers.startOnOttlaStreams(
                    dir,
                    "WindowCount.java",
                    Stream.concat(
                                    Stream.of(INPUT, OUTPUT, "state.dir=" + dir.resolve("state")),
                                    client.entrySet().stream().map(Object::toString))
                            .toArray(String[]::new));
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(JavaClients.readAll(bootstrap, OUTPUT))
                            .extracting(ConsumerRecord::value)
                            .isEqualTo(IntStream.range(1, to)
                                    .mapToObj(String::valueOf)
                                    .toList()));
            instance.terminate();
            passed = true;
        } finally {
            peers.end(!passed);
        }
    }
}
