package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.clients.BrokerConnections;
import io.ottla.clients.ClusterClients;
import io.ottla.server.Node;
import io.ottla.server.options.NodeOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Share groups and streams groups in the commands, the console's API and the metrics. */
@Tag("system")
@Tag("part:cli")
class GroupKindsTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    static Path folder;

    private static Node node;
    private static ClusterClients clients;
    private static Admin admin;

    @BeforeAll
    static void start() {
        node = Node.start(NodeOptions.dev(folder.resolve("node"))
                .onFreePorts()
                .withSettings(Map.of(
                        "offsets.topic.num.partitions",
                        "1",
                        "group.streams.initial.rebalance.delay.ms",
                        "0",
                        "group.share.max.record.lock.duration.ms",
                        "3600000")));
        clients = ClusterClients.anonymous(node.kafka().toString());
        admin = clients.admin("test", Duration.ofSeconds(60));
    }

    @AfterAll
    static void stop() {
        clients.close();
        node.close();
    }

    @Test
    void aShareGroupShowsHeldRecordsAStallAndDeadLetters() throws Exception {
        fill("jobs", 5);
        assertThat(run(0, "setting set --group workers errors.deadletterqueue.topic.name=jobs-dead"))
                .contains("jobs-dead does not begin with 'dlq.'");
        fill("dlq.plain", 1);
        assertThat(run(0, "setting set --group workers errors.deadletterqueue.topic.name=dlq.plain"))
                .contains("dlq.plain lacks the setting");
        assertThat(
                        run(
                                0,
                                "setting set --group workers share.auto.offset.reset=earliest share.record.lock.duration.ms=1h errors.deadletterqueue.topic.name=dlq.jobs"))
                .contains("dlq.jobs does not exist");
        List<String> receipts = lease("workers", "jobs", 3);
        say("workers", receipts.get(1), "accept");

        soon().untilAsserted(() -> assertThat(describe("workers"))
                .contains("Share", "Dead letters: dlq.jobs, which is missing")
                .containsPattern("jobs +0 +0 +5 +4 +2 +0 +0"));
        assertThat(run(0, "group describe workers")).contains("--url URL").containsPattern("jobs +0 +0 +5 +4 +- +- +-");
        assertThat(describe("--all"))
                .contains(describe("workers").lines().findFirst().orElseThrow())
                .containsPattern("jobs +0 +0 +5 +4 +2 +0 +0");
        assertThat(run(0, "topic describe jobs")).containsPattern("workers +4");
        assertThat(run(0, "topic delete-records jobs --all --dry-run")).contains("workers (5)");
        assertThat(run(0, "group list --type share")).containsPattern("workers +Share");
        soon().untilAsserted(() -> assertThat(get("/metrics"))
                .contains(
                        "kafka_consumergroup_lag{consumergroup=\"workers\",partition=\"0\",topic=\"jobs\"} 4.0",
                        "kafka_server_sharepartitionmetrics_inflightmessagecount{group=\"workers\",partition=\"0\",topic=\"jobs\"} 3.0",
                        "kafka_server_sharepartitionmetrics_inflightbatchmessagecount_sum{group=\"workers\",partition=\"0\",topic=\"jobs\"} 3.0",
                        "ottla_share_records_held{group=\"workers\",partition=\"0\",topic=\"jobs\"} 2.0"));

        say("workers", receipts.get(0), "reject");
        soon().untilAsserted(() -> assertThat(describe("workers")).containsPattern("1 +0 +stalled: .*dlq.jobs"));
        soon().untilAsserted(() -> assertThat(CapturedCli.expect(1, "cluster health --url http://" + node.http()))
                .contains("A queue stands still: jobs-0 in group workers"));
        assertThat(get("/console/api/groups?search=workers")).contains("\"type\":\"Share\",\"stalled\":true");

        run(0, "topic create dlq.jobs --config errors.deadletterqueue.group.enable=true");
        soon().untilAsserted(() -> assertThat(describe("workers"))
                .contains(
                        "Dead letters: dlq.jobs, 1 record",
                        "Jobs of jobs: 2 waiting, 1 held, 0 delayed, the oldest for",
                        "dropped: 1 rejected")
                .containsPattern("jobs +0 +2 +5 +3 +\\d +0 +1")
                .doesNotContain("stalled"));
        assertThat(get("/metrics"))
                .contains(
                        "kafka_server_sharegroupmetrics_deadletterqueuerecordcount_count 1.0",
                        "kafka_server_sharegroupmetrics_deadletterqueuerecordcount_count{group=\"workers\"} 1.0",
                        "kafka_server_brokertopicmetrics_totalshareacknowledgementrequests_total{topic=\"jobs\"} 2.0",
                        "kafka_server_brokertopicmetrics_failedshareacknowledgementrequests_total{topic=\"jobs\"} 0.0",
                        "kafka_server_sharegroupmetrics_recordacknowledgements_total{acktype=\"Reject\"} 1.0")
                .containsPattern("totalsharefetchrequests_total\\{topic=\"jobs\"} [1-9]")
                .containsPattern("share_coordinator_metrics_write_total [1-9]")
                .containsPattern("share_coordinator_metrics_write_latency_avg \\d")
                .containsPattern("share_group_rebalance_count [1-9]");
    }

    @Test
    void aShareGroupIsResetUndoneAndDeleted() throws Exception {
        fill("tasks", 9);
        Path first = folder.resolve("first.json");
        Path second = folder.resolve("second.json");

        run(0, "group reset crew --share --topic tasks --to-offset 4 --execute --undo-file " + first);
        assertThat(run(0, "group reset crew --all-topics --shift-by 2 --execute --undo-file " + second))
                .containsPattern("tasks +0 +4 +6");
        assertThat(describe("crew")).contains("Empty, Share").containsPattern("tasks +0 +6 +9 +3");
        run(0, "group undo --execute " + second);
        assertThat(get("/console/api/group?group=crew"))
                .contains("\"committed\":4,\"end\":9,\"lag\":5", "\"type\":\"Share\"");
        run(0, "group undo --execute " + first);
        assertThat(run(1, "group delete-offsets crew --topic tasks --yes")).contains("has no offsets");
        run(0, "group reset crew --topic tasks --to-latest --execute --undo-file " + folder.resolve("third.json"));
        assertThat(run(0, "group delete-offsets crew --topic tasks --yes"))
                .contains("share.auto.offset.reset", "deleted 1 offset");
        run(0, "group delete crew --yes");

        assertThat(run(1, "group describe crew")).contains("does not exist");
    }

    @Test
    void aStreamsGroupShowsItsTasksAndIsReset() throws Exception {
        fill("words", 7);
        run(
                0,
                "group reset counter --topic words --to-offset 2 --execute --undo-file "
                        + folder.resolve("classic.json"));
        assertThat(run(1, "group reset counter --share --topic words --to-earliest"))
                .contains("is not a share group");
        var topology = new StreamsGroupHeartbeatRequestData.Topology()
                .setSubtopologies(List.of(new StreamsGroupHeartbeatRequestData.Subtopology()
                        .setSubtopologyId("0")
                        .setSourceTopics(List.of("words"))));
        var join = heartbeat(0)
                .setTopology(topology)
                .setProcessId("p")
                .setRebalanceTimeoutMs(60_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());

        soon().untilAsserted(() -> {
            send(join);
            assertThat(describe("counter"))
                    .contains("Streams, 1 member")
                    .containsPattern("m1 +streamer +127.0.0.1 +0_0 +- +-")
                    .containsPattern("words +0 +2 +7 +5 +m1");
        });
        assertThat(get("/console/api/group?group=counter"))
                .contains("\"tasks\":{\"active\":[\"0_0\"],\"standby\":[],\"warmup\":[]}");
        soon().untilAsserted(() -> assertThat(get("/metrics"))
                .contains(
                        "kafka_consumergroup_members{consumergroup=\"counter\"} 1.0",
                        "kafka_consumergroup_lag{consumergroup=\"counter\",partition=\"0\",topic=\"words\"} 5.0",
                        "kafka_server_group_coordinator_metrics_group_count{protocol=\"streams\"} 1.0")
                .containsPattern("streams_group_rebalance_count [1-9]"));
        assertThat(get("/console/api/group/topology?group=counter"))
                .contains("\"sources\":[\"words\"]", "\"active\":[0]");
        assertThat(run(1, "group reset counter --all-topics --to-latest")).contains("with 1 member");
        assertThat(run(1, "group delete counter --yes")).contains("has members");

        send(heartbeat(-1));
        run(0, "group reset counter --all-topics --to-latest --execute --undo-file " + folder.resolve("streams.json"));
        assertThat(describe("counter")).contains("Empty, Streams").containsPattern("words +0 +7 +7 +0");
        run(0, "group delete counter --yes");
    }

    @Test
    void aStreamsGroupNamesAMissingTopicAndAResetSparesItsRepartitionTopic() {
        fill("orders", 1);
        fill("shop-x-repartition", 1);
        run(
                0,
                "group reset shop --topic orders --topic shop-x-repartition --to-latest --execute --undo-file "
                        + folder.resolve("shop.json"));
        var topology = new StreamsGroupHeartbeatRequestData.Topology()
                .setSubtopologies(List.of(
                        new StreamsGroupHeartbeatRequestData.Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of("orders", "absent"))
                                .setRepartitionSinkTopics(List.of("shop-x-repartition")),
                        new StreamsGroupHeartbeatRequestData.Subtopology()
                                .setSubtopologyId("1")
                                .setRepartitionSourceTopics(List.of(new StreamsGroupHeartbeatRequestData.TopicInfo()
                                        .setName("shop-x-repartition")))));
        send(heartbeat(0)
                .setGroupId("shop")
                .setTopology(topology)
                .setProcessId("p")
                .setRebalanceTimeoutMs(60_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of()));
        assertThat(describe("shop")).contains("hidden from you: absent.");

        send(heartbeat(-1).setGroupId("shop"));

        assertThat(run(0, "group reset shop --all-topics --to-earliest"))
                .contains("orders", "keeps its stores")
                .doesNotContain("shop-x-repartition");
        run(0, "group delete shop --yes");
    }

    private static StreamsGroupHeartbeatRequestData heartbeat(int epoch) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId("counter")
                .setMemberId("m1")
                .setMemberEpoch(epoch);
    }

    private static void send(StreamsGroupHeartbeatRequestData heartbeat) {
        CompletableFuture<StreamsGroupHeartbeatResponse> answer = new CompletableFuture<>();
        try (BrokerConnections connections = clients.connections("streamer")) {
            connections
                    .any()
                    .send(
                            new StreamsGroupHeartbeatRequest.Builder(heartbeat),
                            60_000,
                            StreamsGroupHeartbeatResponse.class,
                            answer::complete,
                            answer::completeExceptionally);
            while (!answer.isDone()) {
                connections.poll(100);
            }
        }
        assertThat(answer.join().data().errorCode())
                .as(answer.join().toString())
                .isZero();
    }

    private static void fill(String topic, int records) {
        run(0, "topic create " + topic);
        try (var producer = clients.producer("test", Map.of())) {
            IntStream.range(0, records).forEach(number -> producer.send(new ProducerRecord<>(topic, new byte[200])));
        }
    }

    private static List<String> lease(String group, String topic, int count) throws Exception {
        List<String> receipts = new ArrayList<>();
        while (receipts.size() < count) {
            receipts.addAll(new ObjectMapper()
                    .readTree(get(queue(group) + "/topics/" + topic + "/records"))
                    .findValuesAsText("receipt"));
        }
        return receipts;
    }

    private static void say(String group, String receipt, String verb) throws Exception {
        call("POST", queue(group) + "/receipts/" + receipt + "/" + verb);
    }

    private static String queue(String group) throws Exception {
        return "/v3/clusters/" + admin.describeCluster().clusterId().get() + "/share-groups/" + group;
    }

    private static String get(String path) throws Exception {
        return call("GET", path);
    }

    private static String call(String method, String path) throws Exception {
        HttpResponse<String> response = CLIENT.send(
                HttpRequest.newBuilder(URI.create("http://" + node.http() + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static String describe(String group) {
        return run(0, "group describe " + group + " --url http://" + node.http());
    }

    private static String run(int exitCode, String line) {
        return CapturedCli.expect(exitCode, line + " --bootstrap " + node.kafka());
    }

    private static ConditionFactory soon() {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .atMost(Duration.ofSeconds(50));
    }
}
