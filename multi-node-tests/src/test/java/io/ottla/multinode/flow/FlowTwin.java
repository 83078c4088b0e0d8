package io.ottla.multinode.flow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/**
 * One source with two targets. A flow copies to one and MirrorMaker to the other, with the same file. After each act both
 * copies must equal the source. The acts from which MirrorMaker does not recover meet only the flow.
 */
final class FlowTwin implements AutoCloseable {
    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 3;
    private static final Duration WITHIN = Duration.ofSeconds(150);

    /** Published ways to name the copies. */
    enum Naming {
        PREFIX("east.orders"),
        IDENTITY("orders", "replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy"),
        EMPTY_ALIAS("orders", "replication.policy.separator=", "source.cluster.alias=", "target.cluster.alias="),
        OWN_ALIAS("dc1_orders", "replication.policy.separator=_", "east->here.source.cluster.alias=dc1");

        final String copy;
        final List<String> settings;

        Naming(String copy, String... settings) {
            this.copy = copy;
            this.settings = List.of(settings);
        }
    }

    enum Act {
        OPEN_TRANSACTION,
        QUOTA,
        SWAP,
        KILL_FLOW,
        KILL_SOURCE,
        KILL_TARGET,
        LOSE_TAIL,
        REBUILD
    }

    private final Random random;
    private final String copy;
    private final OttlaProcess source;
    private final AtomicInteger written = new AtomicInteger();
    private TwinLane ours;
    private TwinLane theirs;

    /** With {@code restricted}, the source denies both copiers their topic of offset syncs. */
    FlowTwin(Peers peers, Random random, Naming naming, boolean restricted) {
        this.random = random;
        copy = naming.copy;
        NodeSettings node = LogCut.withoutFsync(NodeSettings.named("twin-source"))
                .with("offsets.topic.num.partitions", "1")
                .with("transaction.state.log.num.partitions", "1");
        source = OttlaProcess.launch(
                node.with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .with("allow.everyone.if.no.acl.found", "true"));
        List<OttlaProcess> targets =
                List.of(OttlaProcess.launch(node.renamed("twin-a")), OttlaProcess.launch(node.renamed("twin-b")));
        source.awaitReady();
        targets.forEach(OttlaProcess::awaitReady);
        JavaClients.createTopic(source.bootstrap(), TOPIC, PARTITIONS, Map.of());
        JavaClients.createTopic(source.bootstrap(), "orders-private", 1, Map.of());
        if (restricted) {
            restrict();
        }
        List<String> settings = new ArrayList<>(naming.settings);
        settings.addAll(List.of(
                "east->here.topics=orders.*",
                "east->here.topics.exclude=.*-private",
                "emit.heartbeats.enabled=false",
                "sync.topic.acls.enabled=false",
                "offset.storage.partitions=3",
                "status.storage.partitions=1",
                "offset-syncs.topic.location=" + (restricted ? "source" : "target"),
                "tasks.max=" + (1 + random.nextInt(2)),
                "ottla.stall.ms=2000"));
        ours = new TwinLane(peers, targets.get(0), source.bootstrap(), settings);
        theirs = new TwinLane(peers, targets.get(1), source.bootstrap(), settings);
        ours.startFlow();
        theirs.startMirrorMaker();
        write(100, 10);
        awaitCopy(ours);
    }

    private void restrict() {
        ResourcePattern cluster = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
        ResourcePattern syncs = new ResourcePattern(ResourceType.TOPIC, "mm2-offset-syncs", PatternType.PREFIXED);
        try (Admin admin = JavaClients.admin(source.bootstrap())) {
            JavaClients.get(admin.createAcls(List.of(
                            acl(cluster, AclOperation.ALL, AclPermissionType.ALLOW),
                            acl(cluster, AclOperation.CREATE, AclPermissionType.DENY),
                            acl(syncs, AclOperation.ALL, AclPermissionType.DENY)))
                    .all());
        }
    }

    private static AclBinding acl(ResourcePattern resource, AclOperation operation, AclPermissionType type) {
        return new AclBinding(resource, new AccessControlEntry("User:ANONYMOUS", "*", operation, type));
    }

    void perform(Act act) {
        switch (act) {
            case OPEN_TRANSACTION -> holdATransaction();
            case QUOTA -> throttle();
            case SWAP -> underLoad(this::swap);
            case KILL_FLOW ->
                underLoad(() -> {
                    ours.copier.kill9();
                    ours.copier.restart();
                });
            case KILL_SOURCE -> {
                write(300, 10);
                source.kill9();
                awaitReport(report -> assertThat(report.get("lag").isNull()
                                && report.get("stalled").has("since"))
                        .isTrue());
                source.restart();
            }
            case KILL_TARGET ->
                underLoad(() -> {
                    ours.target.kill9();
                    awaitStallAndRestartTarget();
                });
            case LOSE_TAIL -> loseTail();
            case REBUILD -> rebuild();
        }
        write(30, 10);
        awaitCopy(ours);
        awaitReport(report -> {
            assertThat(report.get("lag").asText()).isEqualTo("0");
            assertThat(report.get("stalled").isNull()).isTrue();
            assertThat(report.get("problems").fieldNames())
                    .toIterable()
                    .noneMatch(subject -> subject.matches("task-.*|partition .*|transaction .*"));
        });
    }

    private void holdATransaction() {
        int partition = random.nextInt(PARTITIONS);
        try (var open = JavaClients.producer(
                source.bootstrap(), Map.of("transactional.id", "open", "transaction.timeout.ms", 600_000))) {
            open.initTransactions();
            open.beginTransaction();
            JavaClients.get(open.send(record(partition, 10)));
            write(90, 10);
            awaitReport(report -> {
                assertThat(report.at("/stalled/reason").asText()).contains("transaction in orders-" + partition);
                assertThat(report.get("lag").asLong()).isEqualTo(31);
            });
            awaitCopy(ours);
            if (random.nextBoolean()) {
                open.commitTransaction();
            } else {
                open.abortTransaction();
            }
        }
    }

    private void throttle() {
        setQuota(300_000.0);
        write(50, 100_000);
        compare();
        setQuota(null);
    }

    private void setQuota(Double bytesPerSecond) {
        var everyone = new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));
        var change = new ClientQuotaAlteration(
                everyone, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond)));
        for (TwinLane lane : List.of(ours, theirs)) {
            try (Admin admin = JavaClients.admin(lane.target.bootstrap())) {
                JavaClients.get(admin.alterClientQuotas(List.of(change)).all());
            }
        }
    }

    /** Each copier continues the other's work. */
    private void swap() {
        awaitGrowth(theirs);
        ours.copier.terminate();
        ours.startMirrorMaker();
        theirs.copier.terminate();
        theirs.startFlow();
        TwinLane flows = theirs;
        theirs = ours;
        ours = flows;
    }

    private void loseTail() {
        int partition = random.nextInt(PARTITIONS);
        boolean idle = random.nextBoolean();
        LogCut.killAndCut(ours.target, new TopicPartition(copy, partition), 0.1 + 0.5 * random.nextDouble());
        ours.recopied.add(partition);
        write(idle ? 0 : 30, 10);
        awaitStallAndRestartTarget();
        awaitReport(report -> assertThat(report.get("problems")
                        .path("copy of orders-" + partition)
                        .asText())
                .contains("the target lost offsets"));
    }

    private void rebuild() {
        ours.target.kill9();
        ours.target.wipe();
        ours.recopied.clear();
        write(30, 10);
        awaitStallAndRestartTarget();
        ConfigResource progress = new ConfigResource(ConfigResource.Type.TOPIC, "mm2-offsets.east.internal");
        try (Admin admin = JavaClients.admin(ours.target.bootstrap())) {
            soon(
                    "a compacted progress topic",
                    () -> assertThat(JavaClients.get(admin.describeConfigs(List.of(progress))
                                            .all())
                                    .get(progress)
                                    .get("cleanup.policy")
                                    .value())
                            .isEqualTo("compact"));
        }
    }

    private void awaitStallAndRestartTarget() {
        awaitReport(report -> assertThat(report.at("/stalled/reason").asText()).isNotEmpty());
        ours.target.restart();
    }

    /** Ends a round, because it ends MirrorMaker's task. Neither copier passes the record, and the flow copies the other partitions. */
    void writeAnOversizedRecord() {
        compare();
        int partition = random.nextInt(PARTITIONS);
        List<String> before = TwinLane.records(source.bootstrap(), TOPIC).get(partition);
        long offset;
        try (var producer = JavaClients.producer(
                source.bootstrap(), Map.of("compression.type", "gzip", "max.request.size", 8 << 20))) {
            offset =
                    JavaClients.get(producer.send(record(partition, 3_000_000))).offset();
            JavaClients.get(producer.send(new ProducerRecord<>(TOPIC, partition, null, "after")));
        }
        write(30, 10);
        awaitReport(report -> assertThat(report.at("/stalled/reason").asText())
                .contains("partition orders-" + partition, "offset " + offset + " "));
        Map<Integer, List<String>> expected = TwinLane.records(source.bootstrap(), TOPIC);
        expected.put(partition, before);
        soon("the other partitions", () -> assertSame(ours.records(copy), expected));
        assertThat(theirs.records(copy).get(partition)).startsWith(before.toArray(String[]::new));
    }

    void compare() {
        awaitCopy(ours);
        awaitCopy(theirs);
        assertThat(ours.copies()).isEqualTo(theirs.copies()).containsExactly(copy);
    }

    private void underLoad(Runnable act) {
        AtomicBoolean running = new AtomicBoolean(true);
        CompletableFuture<Void> load = CompletableFuture.runAsync(
                () -> {
                    try (var producer = JavaClients.producer(source.bootstrap(), Map.of("linger.ms", 50))) {
                        while (running.get()) {
                            JavaClients.get(producer.send(record(written.get() % PARTITIONS, 10)));
                        }
                    }
                },
                task -> new Thread(task, "twin-load").start());
        try {
            awaitGrowth(ours);
            act.run();
            awaitGrowth(ours);
        } finally {
            running.set(false);
            load.join();
        }
    }

    private void awaitGrowth(TwinLane lane) {
        soon("the copy", () -> assertThat(lane.copies()).contains(copy));
        LongSupplier offsets = () -> JavaClients.ends(lane.target.bootstrap(), copy).values().stream()
                .mapToLong(end -> end)
                .sum();
        long goal = offsets.getAsLong() + 20;
        soon("the growth of the copy", () -> assertThat(offsets.getAsLong()).isGreaterThan(goal));
    }

    private void write(int records, int bytes) {
        try (var producer = JavaClients.producer(source.bootstrap(), Map.of())) {
            IntStream.range(0, records)
                    .mapToObj(i -> producer.send(record(i % PARTITIONS, bytes)))
                    .toList()
                    .forEach(JavaClients::get);
        }
    }

    private ProducerRecord<String, String> record(int partition, int bytes) {
        int number = written.getAndIncrement();
        var record = new ProducerRecord<>(
                TOPIC, partition, "k" + number, number % 7 == 0 && bytes < 100 ? null : "v".repeat(bytes));
        record.headers().add("number", String.valueOf(number).getBytes(UTF_8));
        return record;
    }

    private void awaitCopy(TwinLane lane) {
        soon(
                lane == ours ? "the flow's copy" : "MirrorMaker's copy",
                () -> assertSame(lane.records(copy), TwinLane.records(source.bootstrap(), TOPIC)));
    }

    /** Names the first difference only. */
    private static void assertSame(Map<Integer, List<String>> copied, Map<Integer, List<String>> originals) {
        originals.forEach((partition, expected) -> {
            List<String> found = copied.getOrDefault(partition, List.of());
            int at = Arrays.mismatch(found.toArray(), expected.toArray());
            assertThat(at)
                    .withFailMessage(() -> "partition " + partition + " has " + found.size() + " of " + expected.size()
                            + " records; number " + at + " is "
                            + found.stream().skip(at).findFirst() + " instead of "
                            + expected.stream().skip(at).findFirst())
                    .isNegative();
        });
    }

    private void awaitReport(Consumer<JsonNode> check) {
        soon("the flow's status", () -> {
            JsonNode report = ours.report();
            try {
                check.accept(report);
            } catch (AssertionError e) {
                throw new AssertionError(report + e.getMessage(), e);
            }
        });
    }

    private static void soon(String what, ThrowingRunnable check) {
        Awaitility.await(what)
                .atMost(WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(400))
                .ignoreExceptions()
                .untilAsserted(check);
    }

    /** Deletes the nodes' folders, which a failed round keeps. */
    void forget() {
        close();
        List.of(source, ours.target, theirs.target).forEach(OttlaProcess::closeAndForget);
    }

    @Override
    public void close() {
        ours.close();
        theirs.close();
        source.close();
    }
}
