package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.results.Samples;
import io.ottla.benchmarks.rig.Cluster;
import io.ottla.benchmarks.rig.Machine;
import io.ottla.benchmarks.rig.Run;
import io.ottla.benchmarks.rig.TimeLimit;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * An open loop: keyed records are due at fixed times, whatever the broker does, and each one's latency counts from the time it was due
 * to the time a consumer has it. So a broker that stands still for a second has a second of late records, not one late record.
 *
 * <p>The rate is 60 % of what the same producer reaches on the peer broker without a pace. Everything
 * that was due is waited for; what does not come within half a minute is counted as missing.
 */
public final class OpenLoop {
    private static final double SHARE_OF_MAXIMUM = 0.6;
    private static final String TOPIC = "steady";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 1024;
    private static final int KEYS = 100_000;
    private static final long STRAGGLERS_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Run run;
    private final Cluster cluster;
    private final Samples.Recorder recorder;
    private final Latencies latencies = new Latencies();
    private final Pauses pauses = new Pauses();

    /** -1 until the consumer stands at the end of every partition: what was sent before would be missing. */
    private final AtomicLong received = new AtomicLong(-1);

    private final AtomicInteger failed = new AtomicInteger();
    private final byte[][] keys = new byte[KEYS][];
    private volatile boolean over;

    /** Records due before this time warm up the consumer and the broker's fetch path. */
    private volatile long measuredFrom;

    private OpenLoop(Run run, Cluster cluster) {
        this.run = run;
        this.cluster = cluster;
        recorder = run.recorder(cluster.product(), TOPIC);
        for (int i = 0; i < KEYS; i++) {
            keys[i] = ("customer-" + i).getBytes(StandardCharsets.UTF_8);
        }
    }

    /** The peer runs first, because its maximum sets the rate of both. Retention bounds the use of the disk. */
    public static void measure(Run run) throws Exception {
        double rate = 0;
        for (String product : run.brokers(1)) {
            try (Cluster cluster =
                    run.cluster(product, 1, "log.retention.check.interval.ms=5000", "log.initial.task.delay.ms=100")) {
                cluster.start()
                        .clients()
                        .create(new NewTopic(TOPIC, PARTITIONS, (short) 1)
                                .configs(Map.of(
                                        "retention.bytes",
                                        Long.toString(256L << 20),
                                        "segment.bytes",
                                        Long.toString(64L << 20),
                                        "file.delete.delay.ms",
                                        "1000")));
                OpenLoop loop = new OpenLoop(run, cluster);
                double maximum = loop.maximum();
                rate = rate > 0 ? rate : Math.floor(maximum * SHARE_OF_MAXIMUM);
                Machine.sync();
                loop.paced(rate, run.sample(600).toNanos());
            }
        }
    }

    /** What the producer reaches when nothing holds it back, after a warm-up. */
    private double maximum() {
        double seconds = run.warmUp(30).toSeconds();
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            unpaced(producer, seconds);
            long begin = System.nanoTime();
            double rate = 1000 * unpaced(producer, seconds / 4) / TimeLimit.msSince(begin);
            recorder.add("max_records_per_s", rate);
            return rate;
        }
    }

    private long unpaced(KafkaProducer<byte[], byte[]> producer, double seconds) {
        long end = System.nanoTime() + (long) (seconds * 1e9);
        long sent = 0;
        byte[] payload = payload();
        while (System.nanoTime() < end) {
            for (int i = 0; i < 100; i++) {
                send(producer, sent++, 0, payload);
            }
        }
        producer.flush();
        return sent;
    }

    private void paced(double rate, long forNanos) throws Exception {
        Thread consumer = new Thread(this::consume, "consumer");
        consumer.start();
        while (received.get() < 0) {
            Thread.sleep(10);
        }
        byte[] payload = payload();
        failed.set(0);
        long unmeasured = (long) (rate * run.warmUp(30).toSeconds() / 2);
        long due = unmeasured + (long) (rate * forNanos / 1e9);
        long latest = 0;
        long begin;
        try (KafkaProducer<byte[], byte[]> producer = producer()) {
            producer.partitionsFor(TOPIC);
            begin = System.nanoTime();
            measuredFrom = begin + (long) (unmeasured * 1e9 / rate);
            for (long next = 0; next < due; next++) {
                long at = begin + (long) (next * 1e9 / rate);
                while (System.nanoTime() < at) {
                    LockSupport.parkNanos(500_000);
                }
                if (next == unmeasured) {
                    pauses.start();
                    latest = 0;
                }
                latest = Math.max(latest, System.nanoTime() - at);
                send(producer, next, at, payload);
            }
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        long deadline = System.nanoTime() + STRAGGLERS_NANOS;
        while (received.get() < due - failed.get() && System.nanoTime() < deadline) {
            Thread.sleep(20);
        }
        over = true;
        consumer.join();
        // Leaving out the records that never arrived would improve the percentiles.
        while (latencies.count() < due - unmeasured) {
            latencies.add(STRAGGLERS_NANOS);
        }
        recorder.add("records_per_s", due / seconds);
        for (double percent : new double[] {50, 99, 99.9, 99.99}) {
            recorder.add(
                    "p" + (percent == Math.rint(percent) ? "" + (int) percent : "" + percent) + "_ms",
                    latencies.percentile(percent) / 1e6);
        }
        recorder.add("max_ms", latencies.max() / 1e6);
        recorder.add("producer_latest_ms", latest / 1e6);
        recorder.add("pauses", pauses.finish(run.log(cluster.product() + "-timeline")));
        recorder.add("failed", failed.get());
        recorder.add("rss_MiB", cluster.broker().residentMiB());
        recorder.add("missing", due - failed.get() - received.get());
    }

    /** Every record gets a payload of its own: what waits in the producer's batches is copied there at once, so one array serves all. */
    private void send(KafkaProducer<byte[], byte[]> producer, long number, long dueNanos, byte[] payload) {
        ByteBuffer.wrap(payload).putLong(dueNanos);
        producer.send(new ProducerRecord<>(TOPIC, keys[(int) (number % KEYS)], payload), (metadata, failure) -> {
            if (failure != null) {
                failed.incrementAndGet();
            }
        });
    }

    private byte[] payload() {
        byte[] payload = new byte[RECORD_BYTES];
        Random random = new Random(7);
        for (int i = 8; i < payload.length; i++) {
            payload[i] = (byte) ('A' + random.nextInt(26));
        }
        return payload;
    }

    private void consume() {
        try (KafkaConsumer<byte[], byte[]> consumer = cluster.clients().consumer()) {
            List<TopicPartition> all = new ArrayList<>();
            for (int i = 0; i < PARTITIONS; i++) {
                all.add(new TopicPartition(TOPIC, i));
            }
            consumer.assign(all);
            consumer.seekToEnd(all);
            all.forEach(consumer::position);
            received.set(0);
            while (!over) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    long dueAt = ByteBuffer.wrap(record.value()).getLong();
                    if (dueAt - measuredFrom >= 0) {
                        long nanos = System.nanoTime() - dueAt;
                        latencies.add(nanos);
                        pauses.add(nanos);
                    }
                    received.incrementAndGet();
                }
            }
        }
    }

    private KafkaProducer<byte[], byte[]> producer() {
        return cluster.clients().producer("linger.ms=5", "batch.size=65536", "buffer.memory=134217728");
    }
}
