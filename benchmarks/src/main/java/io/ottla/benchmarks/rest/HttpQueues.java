package io.ottla.benchmarks.rest;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Clients;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Percentiles;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.WarmUp;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/** Ten HTTP workers lease and accept jobs of 1 KiB on one node. Kafka has no such API, so there is no peer. */
public final class HttpQueues {
    private static final String TOPIC = "jobs";
    private static final byte[] VALUE = "x".repeat(1024).getBytes(StandardCharsets.UTF_8);
    private static final Pattern RECEIPT = Pattern.compile("\"receipt\":\"[^\"]+\"");
    private static final int WORKERS = 10;
    private static final int SAMPLES = 3;

    private final ExecutorService threads = Executors.newFixedThreadPool(WORKERS);
    private final URI http;
    private final String group;
    private final KafkaProducer<byte[], byte[]> producer;

    private HttpQueues(URI http, String clusterId, KafkaProducer<byte[], byte[]> producer) {
        this.http = http;
        this.group = "/v3/clusters/" + clusterId + "/share-groups/" + TOPIC;
        this.producer = producer;
    }

    public static void measure(Run run) throws Exception {
        Samples.Recorder recorder = run.recorder(Run.OTTLA, "http");
        try (Cluster cluster = run.cluster(Run.OTTLA, 1).startParts();
                Admin admin = cluster.clients().admin();
                KafkaProducer<byte[], byte[]> producer =
                        cluster.clients().producer("linger.ms=0", "batch.size=65536")) {
            AlterConfigOp earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, TOPIC), List.of(earliest)))
                    .all()
                    .get();
            cluster.clients().create(Clients.topic(TOPIC, 1, 1));
            HttpQueues queues = new HttpQueues(
                    cluster.http(1), admin.describeCluster().clusterId().get(), producer);
            try {
                int jobs = run.size(5_000, 200);
                WarmUp.run(run, recorder, () -> WarmUp.Cost.of(cluster.broker(), () -> queues.sample(jobs)));
                for (int sample = 0; sample < run.rounds(SAMPLES); sample++) {
                    queues.sample(jobs).forEach(recorder::add);
                }
            } finally {
                queues.threads.shutdownNow();
            }
        }
    }

    private Map<String, Double> sample(int jobs) throws Exception {
        Map<String, Double> metrics = new LinkedHashMap<>();
        metrics.put("single_jobs_per_s", jobsPerSecond(jobs, 1));
        metrics.put("hundreds_jobs_per_s", jobsPerSecond(10 * jobs, 100));
        Percentiles delay = delays(jobs / 10);
        metrics.put("produce_to_lease_p50_ms", delay.ms(50));
        metrics.put("produce_to_lease_p99_ms", delay.ms(99));
        return metrics;
    }

    private double jobsPerSecond(int backlog, int atOnce) throws Exception {
        for (int job = 0; job < backlog; job++) {
            var _ = producer.send(new ProducerRecord<>(TOPIC, VALUE));
        }
        producer.flush();
        AtomicInteger left = new AtomicInteger(backlog);
        long begin = System.nanoTime();
        Callable<Boolean> worker = () -> {
            try (HttpConnection connection = new HttpConnection(http)) {
                while (left.get() > 0) {
                    left.addAndGet(-accept(connection, lease(connection, atOnce, 0)));
                }
                return true;
            }
        };
        for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(WORKERS, worker))) {
            done.get();
        }
        return 1e9 * backlog / (System.nanoTime() - begin);
    }

    /** From the send of a job until a waiting worker has its lease. */
    private Percentiles delays(int jobs) throws Exception {
        List<Long> nanos = new ArrayList<>();
        try (HttpConnection connection = new HttpConnection(http)) {
            for (int job = 0; job < jobs; job++) {
                Future<List<String>> waiting = threads.submit(() -> lease(connection, 1, 20_000));
                Thread.sleep(3);
                long sent = System.nanoTime();
                var _ = producer.send(new ProducerRecord<>(TOPIC, VALUE));
                List<String> receipts = waiting.get();
                nanos.add(System.nanoTime() - sent);
                accept(connection, receipts);
            }
        }
        return Percentiles.of(nanos);
    }

    private List<String> lease(HttpConnection connection, int most, int waitMs) throws IOException {
        String path = group + "/topics/" + TOPIC + "/records?max_records=" + most + "&timeout_ms=" + waitMs;
        return RECEIPT.matcher(connection.exchange(HttpConnection.get(path)))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private int accept(HttpConnection connection, List<String> receipts) throws IOException {
        if (!receipts.isEmpty()) {
            String body = receipts.stream().collect(Collectors.joining("},{", "{\"acknowledgements\":[{", "}]}"));
            String answer = connection.exchange(HttpConnection.post(
                    group + "/acknowledgements", "application/json", body.getBytes(StandardCharsets.UTF_8)));
            if (answer.contains("\"message\"")) {
                throw new IOException("a job was not accepted: " + answer);
            }
        }
        return receipts.size();
    }
}
