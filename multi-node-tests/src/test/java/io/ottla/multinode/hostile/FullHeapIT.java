package io.ottla.multinode.hostile;

import static io.ottla.multinode.harness.JavaClients.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Jcmd;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.RetriableException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One team fills the heap. No node ends, another team works on, and an operator can empty the nodes (safety rules X2, P2 and P3). */
@Tag("system")
@Tag("part:security")
class FullHeapIT {
    private static final long SEED = Long.getLong("ottla.seed", Form.of(1L, System.nanoTime()));
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final NodeSettings SETTINGS = NodeSettings.named("FullHeapIT")
            .withHeapMiB(256)
            .with("ottla.silence.ms", "10000")
            .with("group.initial.rebalance.delay.ms", "0")
            .with("offsets.topic.num.partitions", "24")
            .with("transaction.state.log.num.partitions", "24");

    private int bobsRuns;

    @Test
    void allSharesFillAtOnceANodeStopsAnotherRestartsAndAllIsDeleted() {
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(3, SETTINGS)) {
            OttlaProcess first = cluster.node(1);
            JavaClients.createTopic(cluster.bootstrap(), new NewTopic("bob-orders", 1, (short) 3));
            assertServesBob(cluster.bootstrap());
            Filler team = new Filler(cluster.nodes());
            try (team) {
                fill(team, first);
                await().until(() ->
                        gauge(team, cluster.node(2), "ottla_heap_share_used_bytes{share=\"schemas\"}") > 1 << 20);
                cluster.nodes().forEach(node -> assertCountsAllThatIsLive(team, node));
                assertThat(gauge(team, first, "ottla_heap_share_used_bytes{share=\"failover\"}"))
                        .isGreaterThan(5 << 20);
                assertServesBob(cluster.bootstrap());
            }

            cluster.node(3).terminate();
            assertServesBob(first.bootstrap());
            assertCountsAllThatIsLive(team, first);

            first.kill9();
            first.restart();
            assertServesBob(first.bootstrap());
            cluster.node(3).restart();
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(Ottla.through(first, "cluster", "health")
                                    .run()
                                    .out())
                            .contains("refusals begin at", "of team"));

            deleteAll(team, first);
            for (OttlaProcess node : cluster.nodes()) {
                await().atMost(PATIENCE).until(() -> gauge(team, node, "ottla_warnings{kind=\"memory\"}") == 0);
            }
            try (Filler again = new Filler(cluster.nodes())) {
                again.steps()
                        .forEach((share, step) ->
                                assertThat(step.getAsBoolean()).as(share).isTrue());
            }
            cluster.closeAndForget();
        }
    }

    @Test
    void aNodeWhoseGroupsExceedItsHeapStartsAndCanBeEmptied() {
        try (OttlaProcess node = OttlaProcess.start(SETTINGS.renamed("FullHeapIT-smaller"))) {
            Filler team = new Filler(List.of(node));
            try (team) {
                await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1)).until(() -> !team.addsGroups());
            }
            node.terminate();

            node.restartWith(node.settings().withHeapMiB(112));

            await().atMost(PATIENCE)
                    .until(() -> team.call(node, "GET", "/console/api/problems", "")
                            .body()
                            .contains("to load __consumer_offsets-"));
            Set<String> tried = new HashSet<>();
            try (Admin admin = JavaClients.admin(node.bootstrap());
                    Admin once = Admin.create(Map.of("bootstrap.servers", node.bootstrap(), "retries", 0))) {
                await().atMost(PATIENCE).until(() -> {
                    List<String> listed = get(admin.listGroups().valid()).stream()
                            .map(GroupListing::groupId)
                            .toList();
                    once.deleteConsumerGroups(listed)
                            .deletedGroups()
                            .forEach((group, deletion) -> assertDeletes(group, deletion, tried.add(group)));
                    return listed.isEmpty() && tried.containsAll(team.groups);
                });
            }
            await().atMost(PATIENCE).until(() -> gauge(team, node, "ottla_warnings{kind=\"memory\"}") == 0);
            node.closeAndForget();
        }
    }

    /** A key map for so many records would have 128 MiB with the default settings. */
    @Test
    void aNodeCompactsALogWhoseKeyMapExceedsItsHeap() {
        int records = 5_000_000;
        try (OttlaProcess node = OttlaProcess.start(SETTINGS.renamed("FullHeapIT-compaction")
                        .withHeapMiB(112)
                        .with("log.cleaner.backoff.ms", "100"));
                Admin admin = JavaClients.admin(node.bootstrap())) {
            JavaClients.createTopic(node.bootstrap(), "prices", 1, Map.of("segment.bytes", "1048576"));
            try (Producer<String, String> producer =
                    JavaClients.producer(node.bootstrap(), Map.of("batch.size", 256 << 10, "linger.ms", 100))) {
                for (int number = 0; number < records; number++) {
                    var _ = producer.send(new ProducerRecord<>("prices", String.valueOf(number % 1_000), ""));
                }
            }
            assertThat(JavaClients.ends(node.bootstrap(), "prices").values()).containsExactly((long) records);

            var compact = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
            get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "prices"), List.of(compact)))
                    .all());

            await().atMost(PATIENCE)
                    .failFast("the node has ended", () -> !node.isAlive())
                    .until(() -> node.log().contains("prices-0: compacted to offset"));
            List<ConsumerRecord<String, String>> kept = JavaClients.readAll(node.bootstrap(), "prices");
            assertThat(kept.size())
                    .as("the records of the last segment, and one of each key")
                    .isLessThan(150_000);
            assertThat(kept.stream().map(ConsumerRecord::key).distinct()).hasSize(1_000);
            node.closeAndForget();
        }
    }

    /** A shard that is unloaded leaves the outcome open. Only after that may a listed group be gone. */
    private static void assertDeletes(String group, KafkaFuture<Void> deletion, boolean firstTry) {
        Throwable failure = catchThrowable(() -> get(deletion));
        if (failure != null) {
            System.out.println("the deletion of " + group + " ended with " + failure);
            assertThat(failure)
                    .as(group)
                    .matches(cause -> cause instanceof RetriableException
                            || (!firstTry && cause instanceof GroupIdNotFoundException));
        }
    }

    /** Takes random steps until each share has refused one. */
    private static void fill(Filler team, OttlaProcess node) {
        Random random = new Random(SEED);
        Map<String, BooleanSupplier> steps = team.steps();
        List<String> open = new ArrayList<>(steps.keySet());
        while (!open.isEmpty()) {
            String share = open.get(random.nextInt(open.size()));
            if (!steps.get(share).getAsBoolean()) {
                open.remove(share);
                assertThat(gauge(team, node, "ottla_warnings{kind=\"memory\"}"))
                        .as("seed %d: a warning comes before the refusal of %s", SEED, share)
                        .isEqualTo(1);
                assertThat(gauge(team, node, "ottla_heap_share_used_bytes{share=\"" + share + "\"}"))
                        .as("seed %d: %s", SEED, share)
                        .isGreaterThan(1 << 20);
            }
        }
    }

    private static void assertCountsAllThatIsLive(Filler team, OttlaProcess node) {
        String metrics = team.call(node, "GET", "/metrics", "").body();
        double counted = Pattern.compile("(?m)^ottla_heap_share_used_bytes\\{share=\"(?!failover)\\w+\"} (\\S+)")
                .matcher(metrics)
                .results()
                .mapToDouble(share -> Double.parseDouble(share.group(1)))
                .sum();
        Matcher total = Pattern.compile("Total +\\d+ +(\\d+)")
                .matcher(Jcmd.run(node.pid(), "GC.class_histogram").out());
        assertThat(total.find()).isTrue();
        double live = Double.parseDouble(total.group(1));
        System.out.println("seed " + SEED + ": " + (long) live + " bytes are live, and " + (long) counted + " counted");
        assertThat(live).isBetween(counted / 2, counted * 1.1);
    }

    /** A member joins his old group. A new group, transactional id and producer work too. */
    private void assertServesBob(String bootstrap) {
        String fresh = "bob-" + ++bobsRuns;
        try (Producer<String, String> producer = JavaClients.producer(bootstrap, Map.of("transactional.id", fresh))) {
            producer.initTransactions();
            producer.beginTransaction();
            get(producer.send(new ProducerRecord<>("bob-orders", fresh)));
            producer.commitTransaction();
        }
        for (String group : List.of("bob-service", fresh)) {
            try (Consumer<String, String> consumer =
                    JavaClients.consumer(bootstrap, Map.of("group.id", group, "auto.offset.reset", "earliest"))) {
                consumer.subscribe(List.of("bob-orders"));
                await().atMost(PATIENCE)
                        .pollInSameThread()
                        .until(() -> !consumer.poll(Duration.ofMillis(200)).isEmpty());
                consumer.commitSync();
            }
        }
    }

    private static void deleteAll(Filler team, OttlaProcess node) {
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            get(admin.deleteConsumerGroups(team.groups).all());
            get(admin.deleteTopics(team.topics).all());
        }
        for (String subject : team.subjects) {
            for (String how : List.of("", "?permanent=true")) {
                assertThat(team.call(node, "DELETE", "/subjects/" + subject + how, "")
                                .statusCode())
                        .isEqualTo(200);
            }
        }
    }

    private static double gauge(Filler team, OttlaProcess node, String series) {
        return team.call(node, "GET", "/metrics", "")
                .body()
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow();
    }
}
