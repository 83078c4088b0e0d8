package io.ottla.benchmarks.ceilings;

import io.ottla.benchmarks.broker.KeyedClient;
import io.ottla.benchmarks.rest.HttpConnection;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.SelfSigned;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** The clients of one workload, on a topic of its name. They have enough connections and partitions for all cores. */
interface Traffic {

    String REPLICATED = "three-replicas";
    String HTTP = "http";
    String[] NAMES = {"lz4", "tls", "commits", "transactions", "keyed", HTTP, REPLICATED};

    int CLIENTS = 2 * Ceilings.CORES;
    int PARTITIONS = 3 * CLIENTS;

    /** Works for so long, and returns the units of work: records, commits or transactions. */
    long run(Duration length) throws Exception;

    void close() throws Exception;

    static Traffic open(String name, Run run, Cluster cluster, SelfSigned certificate) throws Exception {
        Clients plain = cluster.clients();
        plain.create(Clients.topic(name, PARTITIONS, cluster.size()));
        if (List.of("keyed", REPLICATED).contains(name)) {
            return keyed(run, plain, name, run.size(cluster.size() == 1 ? 3_000 : 800, 200));
        }
        List<PacedClients.Client> clients = new ArrayList<>();
        for (int number = 0; number < CLIENTS; number++) {
            clients.add(
                    switch (name) {
                        case "lz4" -> batches(plain.with("compression.type=lz4"), name, number);
                        case "tls" -> batches(certificate.clients(cluster), name, number);
                        case "commits" -> commits(plain, name, number);
                        case "transactions" -> transactions(plain, name, number);
                        default -> posts(cluster, name);
                    });
        }
        return new PacedClients(clients, name.equals("commits") ? 2_000 : name.equals("transactions") ? 300 : 500);
    }

    private static Traffic keyed(Run run, Clients clients, String topic, int rate) throws IOException {
        KeyedClient client =
                new KeyedClient(run, KeyedClient.compile(run), clients.bootstrap(), topic, CLIENTS, CLIENTS / 2);
        client.run(PARTITIONS, Duration.ofSeconds(1));
        return new Traffic() {
            @Override
            public long run(Duration length) throws IOException {
                return client.run(rate, length).records();
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }

    /** A step is one batch of 60 records of 1 KiB. */
    private static PacedClients.Client batches(Clients clients, String topic, int number) {
        KafkaProducer<byte[], byte[]> producer = clients.producer("linger.ms=1000", "batch.size=131072");
        List<byte[]> values = texts(60);
        AtomicInteger steps = new AtomicInteger();
        return new PacedClients.Client(
                () -> send(producer, topic, 3 * number + steps.incrementAndGet() % 3, values), producer);
    }

    /** A step is a transaction with four records in each of three partitions. */
    private static PacedClients.Client transactions(Clients clients, String topic, int number) {
        KafkaProducer<byte[], byte[]> producer =
                clients.producer("transactional.id=writer-" + number, "linger.ms=1000", "retry.backoff.ms=20");
        producer.initTransactions();
        List<byte[]> values = texts(12);
        return new PacedClients.Client(
                () -> {
                    producer.beginTransaction();
                    for (int i = 0; i < values.size(); i++) {
                        producer.send(new ProducerRecord<>(topic, 3 * number + i % 3, null, values.get(i)));
                    }
                    producer.commitTransaction();
                    return 1;
                },
                producer);
    }

    /** A step commits three offsets of a group. */
    private static PacedClients.Client commits(Clients clients, String topic, int number) {
        KafkaConsumer<byte[], byte[]> consumer =
                clients.consumer("group.id=readers-" + number, "enable.auto.commit=false");
        AtomicInteger steps = new AtomicInteger();
        return new PacedClients.Client(
                () -> {
                    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                    for (int partition = 3 * number; partition < 3 * number + 3; partition++) {
                        offsets.put(
                                new TopicPartition(topic, partition), new OffsetAndMetadata(steps.incrementAndGet()));
                    }
                    consumer.commitSync(offsets);
                    return 1;
                },
                consumer);
    }

    /** A step posts ten records of 1 KiB. */
    private static PacedClients.Client posts(Cluster cluster, String topic) throws Exception {
        Cluster.awaitHttp(cluster.http(1).resolve("/health/ready"));
        HttpConnection connection = new HttpConnection(cluster.http(1));
        String record = "{\"value\":\"" + Base64.getEncoder().encodeToString(texts(1).get(0)) + "\"}";
        String body = "{\"records\":[" + String.join(",", Collections.nCopies(10, record)) + "]}";
        byte[] request = HttpConnection.post(
                "/topics/" + topic, "application/vnd.kafka.binary.v2+json", body.getBytes(StandardCharsets.UTF_8));
        return new PacedClients.Client(
                () -> {
                    String answer = connection.exchange(request);
                    if (answer.contains("\"offset\":null") || answer.contains("\"error_code\":5")) {
                        throw new IOException("not all of a batch was written: " + answer);
                    }
                    return 10;
                },
                connection);
    }

    private static int send(KafkaProducer<byte[], byte[]> producer, String topic, int partition, List<byte[]> values)
            throws Exception {
        List<Future<?>> sent = new ArrayList<>();
        values.forEach(value -> sent.add(producer.send(new ProducerRecord<>(topic, partition, null, value))));
        producer.flush();
        for (Future<?> one : sent) {
            one.get();
        }
        return values.size();
    }

    /** Texts of 1 KiB from a few hundred words, which lz4 shrinks to about half. */
    private static List<byte[]> texts(int count) {
        Random random = new Random(1);
        List<byte[]> texts = new ArrayList<>();
        while (texts.size() < count) {
            StringBuilder text = new StringBuilder();
            while (text.length() < 1_024) {
                text.append(Long.toString(new Random(random.nextInt(500)).nextLong() >>> 28, 36))
                        .append(' ');
            }
            texts.add(text.substring(0, 1_024).getBytes(StandardCharsets.UTF_8));
        }
        return texts;
    }
}
