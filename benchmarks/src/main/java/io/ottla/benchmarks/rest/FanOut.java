package io.ottla.benchmarks.rest;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Broker;
import io.ottla.benchmarks.rig.Child;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.WarmUp;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Many live readers of one topic beside a Node.js server that only encodes once and writes, and many readers that resume at once. */
public final class FanOut implements AutoCloseable {
    private static final String NODE_JS = "node-js";
    private static final String TOPIC = "bench-readers";
    private static final String EVENTS = "Accept: text/event-stream";
    private static final String VALUE = EventReaders.MARK + "x".repeat(199);
    private static final int DELIVERIES_PER_SECOND = 50_000;
    private static final int BEHIND = 10;

    private final Run run;
    private final Cluster node;
    private final String topics;
    private final KafkaProducer<String, String> producer;

    /** Begins to send so many records at this rate. */
    private interface Sender {
        void send(int records, int perSecond) throws Exception;
    }

    private FanOut(Run run, Cluster node) throws Exception {
        this.run = run;
        this.node = node;
        topics = RestBench.clusterPath(node) + "/topics/";
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.address(1), "linger.ms", 0),
                new StringSerializer(),
                new StringSerializer());
    }

    /** The node's CPU includes what it takes to store the records. */
    public static void measure(Run run) throws Exception {
        run.comparedWith(NODE_JS);
        int port = run.ports(1);
        List<String> command =
                List.of("node", Run.CHECKOUT.resolve("benchmarks/fan-out.js").toString(), String.valueOf(port));
        try (Cluster node = run.cluster(Run.OTTLA, 1).startParts();
                FanOut bench = new FanOut(run, node);
                Child peer = Child.converse(run.log(NODE_JS), Map.of(), command)) {
            peer.readLine();
            bench.create(TOPIC);
            for (String workload : run.workloads("100-readers", "1000-readers", "resume")) {
                if (workload.equals("resume")) {
                    bench.resume(run.isSmoke() ? 50 : 1_000);
                } else {
                    int readers = Integer.parseInt(workload.substring(0, workload.indexOf('-')));
                    bench.live(workload, readers, peer, URI.create("http://127.0.0.1:" + port));
                }
            }
        }
    }

    private void create(String topic) throws Exception {
        try (Admin admin = node.clients().admin()) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        }
        producer.send(new ProducerRecord<>(topic, "first")).get();
    }

    private void live(String workload, int count, Child peer, URI peerUri) throws Exception {
        byte[] request = HttpConnection.get(topics + TOPIC + "/records", EVENTS);
        Broker floor = new Broker(NODE_JS, node.clients(), List.of(peer.pid()));
        Sender toPeer = (records, rate) -> peer.writeLine(records + " " + rate + " " + VALUE);
        try (EventReaders ours = new EventReaders(node.http(1), request, count);
                EventReaders theirs = new EventReaders(peerUri, request, count)) {
            ours.await(0);
            theirs.await(0);
            WarmUp.run(
                    run,
                    run.recorder(Run.OTTLA, workload),
                    () -> WarmUp.Cost.of(node.broker(), () -> cpuMicros(node.broker(), this::produce, ours, count)));
            cpuMicros(floor, toPeer, theirs, count);
            for (int round = 0; round < run.rounds(3); round++) {
                run.recorder(Run.OTTLA, workload)
                        .add("cpu_us_per_delivery", cpuMicros(node.broker(), this::produce, ours, count));
                run.recorder(NODE_JS, workload).add("cpu_us_per_delivery", cpuMicros(floor, toPeer, theirs, count));
            }
        }
    }

    private double cpuMicros(Broker server, Sender sender, EventReaders readers, int count) throws Exception {
        int rate = DELIVERIES_PER_SECOND / count;
        int records = (int) Math.max(1, rate * run.sample(4).toMillis() / 1_000);
        double before = server.cpuSeconds();
        sender.send(records, rate);
        readers.await((long) records * count);
        return (server.cpuSeconds() - before) * 1e6 / records / count;
    }

    private void produce(int records, int perSecond) {
        long start = System.nanoTime();
        long apart = Duration.ofSeconds(1).toNanos() / perSecond;
        var _ = CompletableFuture.runAsync(() -> {
            for (int sent = 0; sent < records; sent++) {
                LockSupport.parkNanos(start + sent * apart - System.nanoTime());
                var acknowledged = producer.send(new ProducerRecord<>(TOPIC, VALUE));
            }
        });
    }

    private void resume(int count) throws Exception {
        Samples.Recorder recorder = run.recorder(Run.OTTLA, "resume");
        WarmUp.run(run, recorder, () -> WarmUp.Cost.of(node.broker(), () -> resumeMillis(count)));
        for (int round = 0; round < run.rounds(3); round++) {
            recorder.add("ms", resumeMillis(count));
        }
    }

    /** The topic is new, so the node has none of its records at hand. */
    private double resumeMillis(int count) throws Exception {
        String topic = "bench-resume-" + System.nanoTime();
        create(topic);
        for (int sent = 0; sent < BEHIND; sent++) {
            producer.send(new ProducerRecord<>(topic, VALUE)).get();
        }
        byte[] request = HttpConnection.get(topics + topic + "/records", EVENTS, "Last-Event-ID: 0:1");
        long start = System.nanoTime();
        try (EventReaders readers = new EventReaders(node.http(1), request, count)) {
            readers.await((long) BEHIND * count);
            return (System.nanoTime() - start) / 1e6;
        } finally {
            // The node learns of a closed stream only when it writes, and would count these against the next round.
            try (Admin admin = node.clients().admin()) {
                admin.deleteTopics(List.of(topic)).all().get();
            }
        }
    }

    @Override
    public void close() {
        producer.close();
    }
}
