package io.ottla.multinode.soak;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.connect.Plugins;
import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Site;
import io.ottla.multinode.harness.Wholeness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code make week MINUTES=n}: {@link Tenant}s come and go on three nodes, where all that expires does so within about a minute. No node
 * restarts, and nothing that the nodes or the store hold may grow.
 */
@Tag("long")
@Tag("part:broker")
class WeekIT {
    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("ottla.week.minutes", 12));
    private static final int SAMPLES = 24;
    private static final int TENANTS_AT_ONCE = 3;
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final Map<String, String> SHORT_TIMES = Map.ofEntries(
            entry("log.initial.task.delay.ms", "0"),
            entry("log.retention.check.interval.ms", "2000"),
            entry("log.retention.ms", "30000"),
            entry("log.roll.ms", "10000"),
            entry("log.flush.offset.checkpoint.interval.ms", "5000"),
            entry("log.segment.delete.delay.ms", "1000"),
            entry("log.cleaner.backoff.ms", "1000"),
            entry("log.cleaner.delete.retention.ms", "10000"),
            entry("ottla.log.check.interval.ms", "60000"),
            entry("ottla.unclaimed.logs.retention.ms", "20000"),
            entry("remote.log.index.file.cache.ttl.ms", "20000"),
            entry("ottla.tier.roll.ms", "2000"),
            entry("ottla.tier.state.interval.ms", "5000"),
            entry("offsets.retention.minutes", "1"),
            entry("offsets.retention.check.interval.ms", "5000"),
            entry("producer.id.expiration.ms", "30000"),
            entry("producer.id.expiration.check.interval.ms", "5000"),
            entry("transactional.id.expiration.ms", "30000"),
            entry("transaction.remove.expired.transaction.cleanup.interval.ms", "5000"),
            entry("ottla.rest.consumer.instance.timeout.ms", "10000"));

    private final Path folder = Folders.fresh(Build.nodes(), "week");
    private final List<String> logins = FreePorts.addresses(NODES.size());
    private final AtomicInteger tenants = new AtomicInteger();
    private final Growth figures = new Growth();
    private final Growth objects = new Growth();

    @Test
    void nothingGrowsWhileTenantsComeAndGo() throws IOException, InterruptedException {
        Plugins.installFileConnectors(Files.createDirectory(folder.resolve("plugins")));
        ExecutorService threads = Executors.newFixedThreadPool(TENANTS_AT_ONCE);
        try (ClusterOfProcesses cluster = start();
                Admin admin = JavaClients.admin(cluster.bootstrap())) {
            Tenant.addUser(admin, "operator");
            JavaClients.get(admin.createTopics(List.of(
                            new NewTopic(Tenant.EVENTS, 3, (short) 3).configs(Tenant.TIERED),
                            new NewTopic(Tenant.TABLE, 3, (short) 3).configs(Map.of("cleanup.policy", "compact"))))
                    .all());
            long begun = System.nanoTime();
            for (int sample = 1; sample <= SAMPLES; sample++) {
                long until = begun + LENGTH.toNanos() / SAMPLES * sample;
                Callable<Void> visits = () -> visitUntil(until, cluster, admin);
                threads.invokeAll(Stream.generate(() -> visits)
                                .limit(TENANTS_AT_ONCE)
                                .toList())
                        .forEach(JavaClients::get);
                measure(cluster);
            }
            Wholeness.await(cluster, NODES);
            assertThat(sourceOffsets(cluster))
                    .as("the offsets that outlasted their reset")
                    .isEmpty();
            assertThat(Stream.concat(figures.grown().stream(), objects.grown().stream()))
                    .isEmpty();
            cluster.closeAndForget();
            Folders.delete(folder);
        } finally {
            threads.shutdownNow();
            objects.grown().forEach(line -> System.out.println("week: grown: " + line));
            System.out.printf("week: %d tenants in %d minutes%n%s%n", tenants.get(), LENGTH.toMinutes(), figures);
        }
    }

    private ClusterOfProcesses start() {
        NodeSettings settings = NodeSettings.named("week-node")
                .with(SHORT_TIMES)
                .withEnvironment(
                        "OTTLA_NODE_OPTS",
                        "-Dottla.controller.snapshot-every-events=100 -Dottla.controller.recent-changes=200"
                                + " -Dottla.journal.compact-after-bytes=64KiB")
                .with("offsets.topic.num.partitions", "3")
                .with("transaction.state.log.num.partitions", "3")
                .with("share.coordinator.state.topic.num.partitions", "3")
                .with(
                        "ottla.connect.config",
                        Folders.write(folder.resolve("connect.properties"), "offset.storage.partitions=3")
                                .toString())
                .with("remote.log.storage.system.enable", "true")
                .with("ottla.tier.url", folder.resolve("store").toUri().toString())
                // A consumer that is left behind would create its deleted topic again, as on Kafka.
                .with("auto.create.topics.enable", "false")
                .with("sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS;User:operator")
                .with("ottla.connect.plugin.path", folder.resolve("plugins").toString());
        List<Site> sites = NODES.stream().map(node -> Site.free()).toList();
        return ClusterOfProcesses.start(
                sites,
                settings,
                (node, same) -> same.with(
                        "listeners",
                        "PLAINTEXT://" + sites.get(node - 1).addresses().kafka() + ",SASL_PLAINTEXT://"
                                + logins.get(node - 1)));
    }

    private Void visitUntil(long nanoTime, ClusterOfProcesses cluster, Admin admin) {
        do {
            int number = tenants.incrementAndGet();
            Tenant tenant = new Tenant(
                    number, admin, String.join(",", logins), operator(cluster, 1 + number % NODES.size()), folder);
            tenant.come();
            tenant.work();
            tenant.go();
        } while (System.nanoTime() < nanoTime);
        return null;
    }

    private static PatientCaller operator(ClusterOfProcesses cluster, int node) {
        return new PatientCaller(cluster.node(node).addresses().http(), "operator", Tenant.PASSWORD);
    }

    /** A few of them are too small for the topic's figure. */
    private static Map<String, String> sourceOffsets(ClusterOfProcesses cluster) {
        Map<String, String> offsets = new TreeMap<>();
        JavaClients.readAll(cluster.bootstrap(), "_ottla-connect-offsets")
                .forEach(record -> offsets.compute(record.key(), (key, earlier) -> record.value()));
        return offsets;
    }

    private void measure(ClusterOfProcesses cluster) {
        Footprint footprint = new Footprint();
        for (int node : NODES) {
            footprint.add(
                    "node " + node, cluster.node(node), operator(cluster, node).text("GET", "/metrics", ""));
        }
        footprint.addStore(folder.resolve("store"));
        System.out.printf("week: a sample after %d tenants%n", tenants.get());
        figures.add(footprint.figures());
        objects.add(footprint.objects());
    }
}
