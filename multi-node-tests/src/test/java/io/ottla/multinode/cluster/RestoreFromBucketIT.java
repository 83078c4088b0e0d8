package io.ottla.multinode.cluster;

import static io.ottla.multinode.harness.ClusterOfProcesses.WITHIN;
import static io.ottla.multinode.harness.JavaClients.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.S3Server;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Destroys all nodes of a cluster, and restores it from MinIO. The long form has three nodes. */
@Tag("long")
@Tag("part:tier")
class RestoreFromBucketIT {
    private static final boolean LONG = Boolean.getBoolean("ottla.long");
    private static final int NODES = LONG ? 3 : 1;
    private static final int TRANSACTIONS = LONG ? 100 : 9;
    private static final int RECORDS_EACH = 300;
    private static final List<String> TOPICS = List.of("borrowed", "owned");
    private static final AclBinding ACL = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "owned", PatternType.LITERAL),
            new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW));

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path folder;

    private final Map<String, List<String>> committed = new HashMap<>();
    private final Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(
            new TopicPartition("borrowed", 1), new OffsetAndMetadata(123, "note"),
            new TopicPartition("owned", 2), new OffsetAndMetadata(456, ""));

    @Test
    void aNewClusterHasRecordsOffsetsSchemasAndAcls() throws Exception {
        try (S3Server minio = new S3Server(S3Server.Program.MINIO, folder)) {
            String lost;
            String schemas;
            try (ClusterOfProcesses old = start("bucket-old", minio)) {
                lost = fill(old);
                schemas = http(old, "/schemas", "");
                old.nodes().forEach(OttlaProcess::kill9);
                old.closeAndForget();
            }
            try (ClusterOfProcesses fresh = start("bucket-new", minio);
                    Admin admin = JavaClients.admin(fresh.bootstrap())) {
                assertThat(job(fresh, "restores?topic=owned&take_over=true&execute=true&from=" + lost))
                        .contains("owns its objects", "\"failed\":false");
                assertThat(tier(fresh, "restore", "--from", lost, "--execute"))
                        .contains("topic borrowed: 3 partitions", "topic owned: it is restored already");

                assertThat(get(admin.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata()))
                        .isEqualTo(offsets);
                assertThat(http(fresh, "/schemas", "")).isEqualTo(schemas).contains("\"id\":2");
                assertThat(register(fresh, "third", "int"))
                        .as("an id far above the lost cluster's")
                        .containsPattern("\"id\":\\d{7,}");
                assertThat(get(admin.describeAcls(AclBindingFilter.ANY).values()))
                        .containsExactly(ACL);
                write(fresh, 2);
                for (String topic : TOPICS) {
                    assertThat(read(fresh, topic))
                            .isEqualTo(committed.get(topic).stream().sorted().toList());
                    fresh.awaitAllInSync(topic);
                }
                assertThat(job(fresh, "checks?records=true")).contains("borrowed", "owned", "\"failed\":false");

                get(admin.deleteTopics(TOPICS).all());
                await().atMost(WITHIN)
                        .untilAsserted(() -> assertThat(job(fresh, "restores"))
                                .contains("\"name\":\"" + lost + "\",\"text\":\"1 topic,"));
                assertThat(job(fresh, "restores?from=" + lost))
                        .contains("\"planned\",\"kind\":\"topic\",\"name\":\"borrowed\"");
                fresh.nodes().forEach(OttlaProcess::kill9);
                fresh.closeAndForget();
            }
        }
    }

    private static ClusterOfProcesses start(String name, S3Server minio) {
        NodeSettings settings = NodeSettings.named(name)
                .with("remote.log.storage.system.enable", "true")
                .with("ottla.tier.state.interval.ms", "500")
                .with("remote.log.manager.task.interval.ms", "200")
                .with("offsets.topic.num.partitions", "1")
                .with("transaction.state.log.num.partitions", "1")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS")
                .withEnvironment("AWS_EC2_METADATA_DISABLED", "true");
        for (Map.Entry<String, String> one : minio.settings().entrySet()) {
            settings = settings.with(one.getKey(), one.getValue());
        }
        ClusterOfProcesses cluster = ClusterOfProcesses.start(NODES, settings);
        await().atMost(WITHIN)
                .until(() -> http(cluster, "/tier/status", "").split("\"found_store\":true", -1).length == NODES + 1);
        return cluster;
    }

    /** Returns the cluster's id, once the bucket has everything. */
    private String fill(ClusterOfProcesses cluster) throws Exception {
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            Map<String, String> tiered = Map.of(
                    "remote.storage.enable",
                    "true",
                    "segment.bytes",
                    "1048576",
                    "ottla.tier.roll.ms",
                    "500",
                    "local.retention.bytes",
                    "1");
            TOPICS.forEach(topic -> JavaClients.createTopic(
                    cluster.bootstrap(), new NewTopic(topic, 3, (short) NODES).configs(tiered)));
            write(cluster, TRANSACTIONS);
            get(admin.alterConsumerGroupOffsets("readers", offsets).all());
            register(cluster, "first", "string");
            register(cluster, "second", "long");
            get(admin.createAcls(List.of(ACL)).all());
            Instant complete = Instant.now();
            long end = TRANSACTIONS * (RECORDS_EACH / 3 + 1L);
            await().atMost(WITHIN)
                    .until(() ->
                            http(cluster, "/tier/status", "").split("\"tiered_end\":" + end + ",", -1).length == 7);
            await().atMost(WITHIN)
                    .until(() -> Pattern.compile("saved at (\\S+)")
                            .matcher(job(cluster, "restores"))
                            .results()
                            .anyMatch(time -> Instant.parse(time.group(1)).isAfter(complete)));
            return get(admin.describeCluster().clusterId());
        }
    }

    /** Every third transaction is aborted. */
    private void write(ClusterOfProcesses cluster, int transactions) {
        try (Producer<String, String> producer =
                JavaClients.producer(cluster.bootstrap(), Map.of("transactional.id", "writer"))) {
            producer.initTransactions();
            for (int round = 0; round < transactions; round++) {
                producer.beginTransaction();
                Map<String, Future<RecordMetadata>> sent = new HashMap<>();
                for (int number = 0; number < RECORDS_EACH * TOPICS.size(); number++) {
                    String key = UUID.randomUUID().toString();
                    sent.put(
                            key,
                            producer.send(
                                    new ProducerRecord<>(TOPICS.get(number % 2), number % 3, key, key.repeat(30))));
                }
                producer.flush();
                if (round % 3 == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    sent.forEach((key, at) -> committed
                            .computeIfAbsent(get(at).topic(), topic -> new ArrayList<>())
                            .add(get(at).partition() + "/" + get(at).offset() + "/" + key));
                }
            }
        }
    }

    private List<String> read(ClusterOfProcesses cluster, String topic) {
        List<String> found = new ArrayList<>();
        List<TopicPartition> partitions = IntStream.range(0, 3)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        try (Consumer<String, String> consumer =
                JavaClients.consumer(cluster.bootstrap(), Map.of("isolation.level", "read_committed"))) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long end = (TRANSACTIONS + 2) * (RECORDS_EACH / 3 + 1L);
            await().atMost(WITHIN)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                            assertThat(record.value()).isEqualTo(record.key().repeat(30));
                            found.add(record.partition() + "/" + record.offset() + "/" + record.key());
                        });
                        return partitions.stream().allMatch(partition -> consumer.position(partition) >= end);
                    });
        }
        return found.stream().sorted().toList();
    }

    private static String tier(ClusterOfProcesses cluster, String... words) {
        return Ottla.run(Stream.of(List.of("tier"), List.of(words), List.of("--url", url(cluster)))
                        .flatMap(List::stream)
                        .toArray(String[]::new))
                .within(Duration.ofMinutes(5))
                .output();
    }

    /** The report of a check or a restore, without the cost of a process. */
    private static String job(ClusterOfProcesses cluster, String path) throws Exception {
        String id = http(cluster, "/tier/" + path, "{}").split("\"", -1)[3];
        return await().atMost(WITHIN)
                .until(() -> http(cluster, "/tier/jobs/" + id, ""), report -> report.contains("\"finished\":true"));
    }

    private static String register(ClusterOfProcesses cluster, String subject, String type) throws Exception {
        return http(cluster, "/subjects/" + subject + "/versions", "{\"schema\":\"\\\"" + type + "\\\"\"}");
    }

    private static String url(ClusterOfProcesses cluster) {
        return "http://" + cluster.node(NODES).addresses().http();
    }

    /** An empty body makes it a GET. */
    private static String http(ClusterOfProcesses cluster, String path, String body) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url(cluster) + path)).header("Content-Type", "application/json");
        if (!body.isEmpty()) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        HttpResponse<String> response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
