package io.ottla.multinode.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/** A backlog of healthy jobs, and HTTP workers that go through outages and deployments. Closing it deletes the topic. */
public final class HttpQueue implements AutoCloseable {
    private static final int BATCH = 500;
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final Duration WITHIN = Duration.ofMinutes(5);
    private static final String ACCEPT = "\"type\":\"ACCEPT\"";

    private final String name;
    private final int jobs;
    private final Admin admin;
    private final HttpWorkers http;
    private final Set<Integer> accepted = ConcurrentHashMap.newKeySet();
    private int highestDeliveryCount;

    /** Creates the topic with its jobs, and a group of the same name. */
    public HttpQueue(ClusterOfProcesses cluster, String name, int partitions, int jobs, int deliveryLimit) {
        this.name = name;
        this.jobs = jobs;
        admin = JavaClients.admin(cluster.bootstrap());
        List<AlterConfigOp> settings =
                List.of(set("share.auto.offset.reset", "earliest"), set("share.delivery.count.limit", deliveryLimit));
        JavaClients.get(
                admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), settings))
                        .all());
        // A node that knows the topic knows the settings too.
        JavaClients.createTopic(cluster.bootstrap(), new NewTopic(name, partitions, (short) 3));
        cluster.awaitAllInSync(name);
        try (var producer = JavaClients.producer(cluster.bootstrap(), Map.of())) {
            IntStream.range(0, jobs)
                    .mapToObj(job ->
                            producer.send(new ProducerRecord<>(name, job % partitions, String.valueOf(job), "work")))
                    .toList()
                    .forEach(JavaClients::get);
        }
        http = new HttpWorkers(cluster, JavaClients.get(admin.describeCluster().clusterId()), name);
    }

    private static AlterConfigOp set(String name, Object value) {
        return new AlterConfigOp(new ConfigEntry(name, value.toString()), AlterConfigOp.OpType.SET);
    }

    /** Releases every job with this delay, until no job comes and the queue's description passes the test. Returns that description. */
    public JsonNode delayUntil(Duration delay, Predicate<JsonNode> over) {
        return await("the end of the deliveries of " + name)
                .atMost(WITHIN)
                .pollInSameThread()
                .until(
                        () -> {
                            for (List<JsonNode> leased = lease(); !leased.isEmpty(); leased = lease()) {
                                http.sayAll(leased, "\"type\":\"RELEASE\",\"delay_ms\":" + delay.toMillis());
                            }
                            return http.describe();
                        },
                        over);
    }

    /** Works until no job is left. */
    public void acceptAll() {
        await("the end of the jobs of " + name)
                .atMost(WITHIN)
                .pollInSameThread()
                .until(
                        () -> {
                            for (List<JsonNode> leased = lease(); !leased.isEmpty(); leased = lease()) {
                                accept(leased);
                            }
                            return http.describe();
                        },
                        counts -> counts.path("waiting").asInt(1)
                                        + counts.path("delayed").asInt()
                                        + counts.path("held").asInt()
                                == 0);
    }

    private List<JsonNode> lease() throws InterruptedException {
        return http.lease(BATCH, LEASE, ClusterOfProcesses.WITHIN);
    }

    private void accept(List<JsonNode> leased) throws InterruptedException {
        http.sayAll(leased, ACCEPT);
        for (JsonNode job : leased) {
            accepted.add(job.at("/key/data").asInt(-1));
            highestDeliveryCount =
                    Math.max(highestDeliveryCount, job.path("delivery_count").asInt());
        }
    }

    /** Runs a worker with a socket and one with a stream of lines, and stops them cleanly. Returns how many jobs they gave back. */
    public int runOneVersion(Duration life) {
        return unchecked(() -> {
            BlockingQueue<JsonNode> unbegun = new LinkedBlockingQueue<>();
            String query = "max_records=20&lease_ms=3600000";
            List<HttpWorkers.OpenStream> streams =
                    List.of(http.openSocket(query, unbegun::add), http.openLines(query, unbegun::add));
            for (long endNanos = System.nanoTime() + life.toNanos(); System.nanoTime() < endNanos; ) {
                JsonNode job = unbegun.poll(100, TimeUnit.MILLISECONDS);
                if (job != null) {
                    accept(List.of(job));
                }
            }
            for (HttpWorkers.OpenStream stream : streams) {
                stream.drain();
            }
            List<JsonNode> rest = new ArrayList<>(unbegun);
            http.sayAll(rest, "\"type\":\"RELEASE\",\"begun\":false");
            return rest.size();
        });
    }

    /** Of all accepted jobs. */
    public int highestDeliveryCount() {
        return highestDeliveryCount;
    }

    /** Every job was accepted, and the queue counts none as dropped. */
    public void assertAllDone() {
        JsonNode counts = await().atMost(WITHIN).until(http::describe, JsonNode::isObject);
        assertThat(counts.path("dropped").toString())
                .isEqualTo("{\"rejected\":0,\"delivery_limit\":0,\"retention\":0}");
        assertThat(IntStream.range(0, jobs).filter(job -> !accepted.contains(job)))
                .as("jobs that were not accepted")
                .isEmpty();
    }

    private static <T> T unchecked(Callable<T> work) {
        try {
            return work.call();
        } catch (Exception failure) {
            throw new IllegalStateException("a worker has failed", failure);
        }
    }

    @Override
    public void close() {
        try (Admin closing = admin) {
            JavaClients.get(closing.deleteTopics(List.of(name)).all());
        }
    }
}
