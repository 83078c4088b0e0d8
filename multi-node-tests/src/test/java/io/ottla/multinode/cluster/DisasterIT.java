package io.ottla.multinode.cluster;

import static io.ottla.multinode.harness.JavaClients.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.ServiceUser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The steps of docs/runbooks/recovery.md, and Kafka's steps to retire a broker. Where the tests run as root, the nodes run as another
 * user. Lost machines are silent and boot again, and clients never stop.
 */
@Tag("faults")
@Tag("part:cluster")
class DisasterIT {
    private static final String ORDERS = "orders";

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    Path folder;

    @Test
    void oneSurvivorRecoversTheJournalAndTheLostVotersBootAgain() {
        try (ClusterOfProcesses cluster = start(Map.of());
                Producer<String, String> running = producer(cluster)) {
            OttlaProcess survivor = cluster.node(3);
            List<OttlaProcess> lost = List.of(cluster.node(1), cluster.node(2));
            JavaClients.createTopic(cluster.bootstrap(), new NewTopic("wide", 12, (short) 3));
            cluster.awaitAllInSync("wide");
            send(running, "before");
            survivor.awaitHealth("stoppable", 200);

            lost.forEach(OttlaProcess::sigstop);
            assertThat(recover(survivor).run().err()).contains("another process uses");
            survivor.terminate();
            assertThat(recover(survivor).output()).contains("voters [1, 2, 3]");
            assertThat(recover(survivor).output()).as("a second time").contains("voters [3]");
            if (ServiceUser.isAvailable()) {
                assertNamesAFileOfRoot(survivor);
            }
            survivor.restart();
            await().atMost(ClusterOfProcesses.WITHIN).untilAsserted(() -> {
                for (int partition = 0; partition < 12; partition++) {
                    assertThat(cluster.seenBy(3).leader(new TopicPartition("wide", partition)))
                            .isEqualTo(3);
                }
            });

            lost.forEach(OttlaProcess::kill9);
            awaitWhole(cluster);
            send(running, "after");

            lost.forEach(node -> assertThat(outdatedJournals(node)).hasSize(1));
            List<ConsumerRecord<String, String>> records = JavaClients.readAll(cluster.bootstrap(), ORDERS);
            assertThat(records).extracting(ConsumerRecord::value).containsExactly("before", "after");
            assertThat(records.get(1).leaderEpoch().orElseThrow()).isGreaterThanOrEqualTo(100_000);
            cluster.closeAndForget();
        }
    }

    /** A supervisor starts the survivor again and again, also while too few of the others run to tell it. */
    @Test
    void aRecoveryIsVoidOnceTheLostVotersHaveRunAgain() {
        try (ClusterOfProcesses cluster = start(Map.of())) {
            OttlaProcess survivor = cluster.node(3);
            List<OttlaProcess> returned = List.of(cluster.node(1), cluster.node(2));
            stopAll(cluster);
            recover(survivor).output();
            returned.forEach(OttlaProcess::relaunch);
            returned.forEach(node -> node.awaitHealth("ready", 200));

            survivor.relaunch();
            assertThat(survivor.awaitExit()).isEqualTo(1);
            returned.forEach(OttlaProcess::kill9);
            survivor.relaunch();
            assertThat(survivor.awaitExit()).isEqualTo(1);
            assertThat(survivor.log()).contains("other nodes run with the voters [1, 2, 3]");
            returned.forEach(node -> assertThat(outdatedJournals(node)).isEmpty());

            recover(survivor).output();
            survivor.restart();
            assertThat(cluster.voters()).containsExactly(3);
            cluster.closeAndForget();
        }
    }

    /** The recovered folder is an older copy, as in a rehearsal that can reach the original. */
    @Test
    void votersWithNewerMetadataKeepItFromARecovery() {
        try (ClusterOfProcesses cluster = start(Map.of())) {
            OttlaProcess copy = cluster.node(3);
            List<OttlaProcess> originals = List.of(cluster.node(1), cluster.node(2));
            copy.terminate();
            JavaClients.createTopic(cluster.node(1).bootstrap(), new NewTopic("later", 1, (short) 2));
            JavaClients.produce(cluster.node(1).bootstrap(), "later", 0, 20);
            originals.forEach(OttlaProcess::kill9);
            recover(copy).output();
            copy.restart();

            for (OttlaProcess original : originals) {
                original.relaunch();
                assertThat(original.awaitExit()).isEqualTo(1);
                assertThat(original.log()).contains("this node has newer metadata");
                assertThat(outdatedJournals(original)).isEmpty();
            }
            copy.kill9();
            originals.forEach(OttlaProcess::relaunch);
            originals.forEach(node -> node.awaitHealth("ready", 200));
            assertThat(JavaClients.readAll(cluster.node(1).bootstrap(), "later"))
                    .hasSize(20);
            cluster.closeAndForget();
        }
    }

    /** The job has read further than the restored output goes, so it must not commit that position. */
    @Test
    void aJobThatRunsThroughARestoreIsFenced() {
        NodeSettings settings = NodeSettings.named("job")
                .with("transaction.state.log.num.partitions", "1")
                .with("offsets.topic.num.partitions", "1");
        Map<String, Object> job = JavaClients.throughFaults(Map.of("transactional.id", "job"));
        try (OttlaProcess node = OttlaProcess.start(ServiceUser.run(settings, folder.resolve("node")));
                Producer<String, String> running = JavaClients.producer(node.bootstrap(), job);
                Consumer<String, String> input = JavaClients.consumer(node.bootstrap(), Map.of("group.id", "job"))) {
            JavaClients.createTopic(node.bootstrap(), ORDERS, 1, Map.of());
            running.initTransactions();
            node.terminate();
            backUp(node);
            node.restart();
            running.beginTransaction();
            send(running, "lost");
            node.kill9();
            putBack(node);
            recover(node).output();
            node.restart();

            assertThatThrownBy(() -> {
                        running.sendOffsetsToTransaction(
                                Map.of(new TopicPartition(ORDERS, 0), new OffsetAndMetadata(50)),
                                input.groupMetadata());
                        running.commitTransaction();
                    })
                    .isInstanceOf(KafkaException.class);
            assertThatThrownBy(running::abortTransaction).isInstanceOf(KafkaException.class);

            try (Producer<String, String> next = JavaClients.producer(node.bootstrap(), job)) {
                next.initTransactions();
                next.beginTransaction();
                send(next, "again");
                next.commitTransaction();
            }
            assertThat(JavaClients.readAll(node.bootstrap(), ORDERS))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("again");
            node.closeAndForget();
        }
    }

    @Test
    void oneBackupIsRestoredTwiceUnderClientsThatKeepRunning() {
        List<Producer<String, String>> producers = new ArrayList<>();
        try (ClusterOfProcesses cluster = start(Map.of())) {
            List<Integer> schemaIds = new ArrayList<>(List.of(register(cluster, "first")));
            stopAll(cluster);
            cluster.nodes().forEach(this::backUp);
            awaitWhole(cluster);

            for (int restores = 0; restores <= 2; restores++) {
                if (restores > 0) {
                    stopAll(cluster);
                    cluster.nodes().forEach(this::putBack);
                    recover(cluster.node(3)).output();
                    cluster.node(3).restart();
                    awaitWhole(cluster);
                }
                producers.add(0, producer(cluster));
                List<String> acknowledged = new ArrayList<>();
                for (int age = 0; age < producers.size(); age++) {
                    // A record counts as a repetition if a newer producer with the same id has used its sequence
                    // number.
                    for (int count = age == 0 ? 3 : 1; count > 0; count--) {
                        acknowledged.add(send(producers.get(age), restores + "/" + age + "/" + count));
                    }
                    acknowledged.add(send(producers.get(0), restores + "/" + age + "/new"));
                }
                schemaIds.add(register(cluster, "schema" + restores));

                assertThat(JavaClients.readAll(cluster.bootstrap(), ORDERS))
                        .extracting(ConsumerRecord::value)
                        .isEqualTo(acknowledged);
                assertThat(schemaIds).doesNotHaveDuplicates().isSorted();
            }
            cluster.closeAndForget();
        } finally {
            producers.forEach(producer -> producer.close(Duration.ZERO));
        }
    }

    @Test
    void snapshotsOfDifferentMomentsAndStepsOutOfOrderDeleteNothing() {
        try (ClusterOfProcesses cluster = start(Map.of("ottla.silence.ms", "4000"))) {
            OttlaProcess newest = cluster.node(3);
            JavaClients.produce(cluster.bootstrap(), ORDERS, 0, 100);
            List.of(1, 2).forEach(id -> snapshot(cluster.node(id)));
            JavaClients.createTopic(cluster.bootstrap(), new NewTopic("late", 1, (short) 3));
            JavaClients.produce(cluster.bootstrap(), "late", 0, 10);
            JavaClients.createTopic(cluster.bootstrap(), new NewTopic("later", 1, (short) 3));
            snapshot(newest);
            cluster.nodes().forEach(OttlaProcess::kill9);
            cluster.nodes().forEach(this::putBack);

            List.of(1, 2).forEach(id -> cluster.node(id).relaunch());
            List.of(1, 2).forEach(id -> cluster.node(id).awaitReady());
            recover(newest).output();
            newest.relaunch();
            assertThat(newest.awaitExit()).isEqualTo(1);
            assertThat(newest.log()).contains("other nodes run with the voters [1, 2, 3]", "move the folder 'quorum'");
            List.of(1, 2)
                    .forEach(
                            id -> assertThat(outdatedJournals(cluster.node(id))).isEmpty());

            putBack(newest);
            awaitWhole(cluster);

            assertThat(outdatedJournals(newest)).hasSize(1);
            assertThat(JavaClients.readAll(cluster.bootstrap(), ORDERS)).hasSize(100);
            await().atMost(ClusterOfProcesses.WITHIN)
                    .untilAsserted(() -> assertThat(Ottla.through(newest, "cluster", "health")
                                    .run()
                                    .out())
                            .contains("late-0", "forgotten their topic"));
            cluster.closeAndForget();
        }
    }

    @Test
    void kafkasStepsRetireABroker() {
        try (ClusterOfProcesses cluster = start(Map.of("ottla.balance.settle.ms", "1000"));
                Admin admin = JavaClients.admin(cluster.node(1).bootstrap())) {
            JavaClients.createTopic(cluster.bootstrap(), new NewTopic("logs", 12, (short) 1));
            Map<TopicPartition, Optional<NewPartitionReassignment>> plan = new HashMap<>();
            for (TopicPartition partition : cluster.seenBy(1).partitionsOn(3)) {
                List<Integer> target = partition.topic().equals("logs") ? List.of(1 + plan.size() % 2) : List.of(1, 2);
                plan.put(partition, Optional.of(new NewPartitionReassignment(target)));
            }
            assertThatThrownBy(() -> get(admin.unregisterBroker(3).all()))
                    .hasMessageContaining("Broker 3 has the only copy of logs-");

            get(admin.alterPartitionReassignments(plan).all());
            await().atMost(ClusterOfProcesses.WITHIN)
                    .until(() -> get(admin.listPartitionReassignments().reassignments())
                            .isEmpty());
            await().atMost(ClusterOfProcesses.WITHIN)
                    .untilAsserted(() -> assertThat(Ottla.at(cluster.bootstrap(), "cluster", "balance")
                                    .output())
                            .contains("an operator has moved replicas away from broker 3"));
            cluster.node(3).terminate();
            get(admin.unregisterBroker(3).all());

            assertThat(cluster.holders("logs")).containsOnly(1, 2);
            assertThat(JavaClients.ends(cluster.node(1).bootstrap(), "logs")).hasSize(12);
            cluster.closeAndForget();
        }
    }

    /** Also the plan writes files, because it replays the write-ahead log of a node that has crashed. */
    @Test
    void aSalvageLeavesAllFilesToTheNodesUser() throws IOException {
        Path data = folder.resolve("node");
        Path log = data.resolve("data/" + ORDERS + "-0");
        try (OttlaProcess node = OttlaProcess.start(ServiceUser.run(NodeSettings.named("salvage"), data))) {
            JavaClients.createTopic(node.bootstrap(), ORDERS, 1, Map.of("segment.bytes", "1048576"));
            JavaClients.createTopic(node.bootstrap(), "durable", 1, Map.of("flush.messages", "1"));
            try (Producer<String, String> producer = JavaClients.producer(node.bootstrap(), Map.of())) {
                List.of("a", "b", "c").forEach(letter -> send(producer, letter.repeat(600_000)));
            }
            node.terminate();
            node.restart();
            JavaClients.produce(node.bootstrap(), "durable", 0, 10);
            node.kill9();
            Path second = log.resolve("0".repeat(19) + "1.log");
            byte[] damaged = Files.readAllBytes(second);
            damaged[damaged.length / 2] ^= 1;
            Files.write(second, damaged);

            assertThat(Ottla.run("log", "salvage", log.toString()).output()).contains("The offsets 1 to 1 are lost");
            assertOneOwner(data);
            Ottla.run("log", "salvage", log.toString(), "--execute").output();
            assertOneOwner(data);

            node.restart();
            assertThat(JavaClients.readAll(node.bootstrap(), ORDERS))
                    .extracting(ConsumerRecord::offset)
                    .containsExactly(0L, 2L);
            assertThat(JavaClients.readAll(node.bootstrap(), "durable")).hasSize(10);
            node.closeAndForget();
        }
    }

    private static void assertOneOwner(Path data) throws IOException {
        String owner = Files.getOwner(data).getName();
        assertThat(ClientProcess.command("find", data.toString(), "!", "-user", owner)
                        .output())
                .isBlank();
    }

    private ClusterOfProcesses start(Map<String, String> settings) {
        ClusterOfProcesses cluster = ClusterOfProcesses.start(
                3,
                NodeSettings.named("disaster").with(settings).with("transaction.state.log.num.partitions", "2"),
                (id, same) -> ServiceUser.run(same, folder.resolve("node-" + id)));
        JavaClients.createTopic(
                cluster.bootstrap(), new NewTopic(ORDERS, 1, (short) 3).configs(Map.of("min.insync.replicas", "2")));
        cluster.awaitAllInSync(ORDERS);
        return cluster;
    }

    private static ClientProcess recover(OttlaProcess node) {
        return Ottla.run("cluster", "recover", "--data", node.data().toString(), "--execute");
    }

    private static void assertNamesAFileOfRoot(OttlaProcess node) {
        String promise = node.data().resolve("quorum/promise").toString();
        ClientProcess.command("chown", "root", promise).output();
        node.relaunch();
        assertThat(node.awaitExit()).isEqualTo(1);
        assertThat(node.log())
                .contains("promise: permission denied", "belongs to root", "chown")
                .doesNotContain("aside", "backup");
        recover(node).output();
    }

    private static void awaitWhole(ClusterOfProcesses cluster) {
        cluster.reviveAll();
        cluster.nodes().forEach(node -> node.awaitHealth("ready", 200));
        await().atMost(ClusterOfProcesses.WITHIN).until(() -> cluster.voters().equals(Set.of(1, 2, 3)));
        cluster.nodes().forEach(node -> node.awaitHealth("stoppable", 200));
        cluster.awaitAllInSync(ORDERS);
    }

    private static void stopAll(ClusterOfProcesses cluster) {
        cluster.nodes().forEach(OttlaProcess::sigterm);
        cluster.nodes().forEach(OttlaProcess::awaitExit);
    }

    private void snapshot(OttlaProcess node) {
        node.sigstop();
        backUp(node);
        node.sigcont();
    }

    private void backUp(OttlaProcess node) {
        ClientProcess.command("cp", "-a", node.data().toString(), node.data() + ".backup")
                .output();
    }

    private void putBack(OttlaProcess node) {
        node.wipe();
        ClientProcess.command("cp", "-a", node.data() + ".backup", node.data().toString())
                .output();
    }

    private static List<Path> outdatedJournals(OttlaProcess node) {
        return Folders.files(node.data().resolve("quorum")).stream()
                .filter(file -> file.toString().matches(".*/outdated-.*/journal.log"))
                .toList();
    }

    private static Producer<String, String> producer(ClusterOfProcesses cluster) {
        return JavaClients.producer(cluster.bootstrap(), JavaClients.throughFaults(Map.of()));
    }

    private static String send(Producer<String, String> producer, String value) {
        get(producer.send(new ProducerRecord<>(ORDERS, value)));
        return value;
    }

    private int register(ClusterOfProcesses cluster, String name) {
        String body = "{\"schemaType\": \"JSON\", \"schema\": \"{\\\"title\\\": \\\"" + name + "\\\"}\"}";
        URI subject = URI.create("http://" + cluster.node(1).addresses().http() + "/subjects/" + name + "/versions");
        HttpResponse<String> answer = get(http.sendAsync(
                HttpRequest.newBuilder(subject)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString()));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Integer.parseInt(answer.body().replaceAll("(?s).*\"id\":(\\d+).*", "$1"));
    }
}
