package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.admin.Partitions;
import io.ottla.integration.SmallClusters;
import io.ottla.server.options.SecureDefaults;
import io.ottla.testkit.OttlaCluster;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** An operator's tasks on three nodes, by command and by the console's endpoints. Nodes 1 and 2 share a rack. Bob has no rights. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
@Tag("part:cli")
class AdministrationTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String THROTTLE = "ottla.move.bytes.per.second";

    @TempDir
    static Path folder;

    private static OttlaCluster cluster;
    private static Operator operator;
    private static Admin admin;

    @BeforeAll
    static void start() throws IOException {
        Path users = Files.writeString(folder.resolve("users"), "admin: secret\nbob: secret\ncarol: secret\n");
        cluster = SmallClusters.builder()
                .brokers(3)
                .set(1, "broker.rack", "a")
                .set(2, "broker.rack", "a")
                .set(3, "broker.rack", "b")
                .set(1, "log.dirs", folder.resolve("first") + "," + folder.resolve("second"))
                .set("ottla.metadata.voters", "1")
                .set("ottla.balance.mode", "plan")
                .set("auto.leader.rebalance.enable", "false")
                .set("transaction.partition.verification.enable", "false")
                .set("ottla.http.basic.users.file", users.toString())
                .set("authorizer.class.name", SecureDefaults.AUTHORIZER)
                .set("super.users", "User:admin;User:ANONYMOUS")
                .start();
        operator = new Operator(cluster);
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers(1)));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    void raisesTheReplicationFactorAcrossRacksAndElectsTheFirstReplica() throws Exception {
        create("grown", 1);
        fill("grown", 100);
        assertThat(operator.run(0, "partition move grown --replication-factor 2"))
                .contains(" 0 1 1,3 ", "dry run");
        assertThat(replicas("grown")).containsExactly(1);
        assertThat(operator.run(0, "partition move grown --replication-factor 2 --execute"))
                .contains("moved 1 partition");
        awaitOutput(1, "partition move grown --replication-factor 4", "only [1, 2, 3] can hold");
        assertThat(operator.run(1, "partition move grown --nodes 1,7")).contains("node 7 is not a running broker");
        assertThat(operator.run(1, "partition move grown --nodes 1 --partition 1"))
                .contains("the partitions 0 to 0");

        operator.run(0, "partition move grown --replicas 3,1 --execute");
        assertThat(operator.run(0, "partition elect grown")).contains("grown 0 elected");
        await().atMost(LIMIT).until(() -> partition("grown").leader().id() == 3);
        assertThat(operator.call(200, "admin", "elections", "{'topic':'grown'}").path("outcomes"))
                .isEmpty();
        assertThat(operator.run(1, "partition elect grown --unclean --yes")).contains("has a leader");
    }

    @Test
    void aMoveAlsoPinsThePartitionsThatAreThereAlready() throws Exception {
        create("staying", 1);
        operator.run(0, "cluster balance --unpin staying");
        int before = pinned();

        assertThat(operator.run(0, "partition move staying --nodes 1 --execute"))
                .contains("there already");

        awaitOutput("cluster balance --json", "\"pinnedPartitions\" : " + (before + 1) + ",");
    }

    @Test
    void aMoveInTheConsolePinsThemToo() throws Exception {
        admin.createTopics(List.of(new NewTopic("halves", Map.of(0, List.of(1), 1, List.of(2), 2, List.of(1)))))
                .all()
                .get();
        operator.run(0, "cluster balance --unpin halves");
        int before = pinned();
        JsonNode plan = operator.call(200, "admin", "moves/plan", "{'topic':'halves','partitions':[0,1],'nodes':[1]}");
        assertThat(plan.path("moves").findValuesAsText("partition")).containsExactly("1");
        assertThat(plan.path("pins").findValuesAsText("partition")).containsExactly("0");

        assertThat(operator.refusal(
                        400, "moves", plan.toString().replace("\"from\":[2],\"to\":[1]", "\"from\":[2],\"to\":[7]")))
                .contains("0 of 1 moves were started");

        operator.call(200, "admin", "moves", plan.toString());

        awaitOutput("partition moves --json", "\"moves\" : [ ]");
        await().atMost(LIMIT).untilAsserted(() -> assertThat(pinned()).isEqualTo(before + 2));
    }

    private static int pinned() {
        String balance = operator.run(0, "cluster balance --json");
        return Integer.parseInt(balance.replaceAll("(?s).*\"pinnedPartitions\" ?: (\\d+).*", "$1"));
    }

    @Test
    void aThrottleHoldsAMoveBackAndEndsWithIt() throws Exception {
        create("slow", 1);
        fill("slow", 20_000);
        operator.run(0, "partition move slow --nodes 2 --throttle 1KiB --execute --timeout 0");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(operator.run(0, "partition moves"))
                        .contains("slow 0 1 2 ", "The throttle is 1.0 KiB/s"));
        awaitOutput(1, "partition move slow --nodes 3", "is being moved");
        // An unthrottled copy takes less than a round of the controller, which keeps the throttle while the move runs.
        await().during(Duration.ofSeconds(2))
                .atMost(LIMIT)
                .until(() -> operator.call(200, "admin", "moves", "")
                                .at("/moves/0/bytes")
                                .asLong()
                        > 10_000_000);
        assertThat(operator.run(0, "partition cancel slow")).contains("cancelled 1 move");
        awaitNoThrottle();
        await().atMost(LIMIT).until(() -> replicas("slow").equals(List.of(1)));
        awaitOutput(1, "partition cancel slow", "none of these partitions");

        String moves = "{'throttle':'1KiB','moves':"
                + operator.call(200, "admin", "moves/plan", "{'topic':'slow','nodes':[3]}")
                        .path("moves") + "}";
        operator.call(403, "bob", "moves", moves);
        operator.call(200, "admin", "moves", moves);
        await().atMost(LIMIT).untilAsserted(() -> operator.run(0, "partition throttle 1GiB"));
        await().atMost(LIMIT).until(() -> replicas("slow").equals(List.of(3)));
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(operator.refusal(400, "moves", moves)).contains("have changed since the plan"));
        assertThat(operator.refusal(400, "moves/plan", "{'topic':'slow','nodes':['x']}"))
                .contains("nodes must be a list of whole numbers");
    }

    private static void awaitNoThrottle() {
        await().atMost(LIMIT).until(() -> !operator.run(0, "setting list").contains(THROTTLE));
    }

    @Test
    void movesAReplicaToAnotherDirectory() throws Exception {
        create("disks", 1);
        fill("disks", 10);
        Path target = folder.resolve(Files.exists(folder.resolve("first/disks-0")) ? "second" : "first");
        operator.run(0, "partition move-dir disks 1:" + target);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(operator.run(0, "partition dirs disks"))
                        .contains(target.toString())
                        .hasLineCount(2));
        assertThat(operator.run(1, "partition move-dir disks 2:" + target)).contains("node 2 has no replica");
    }

    @Test
    void changesSettingsForOneNodeAndForAllAndHidesSecrets() throws Exception {
        assertThat(operator.run(2, "setting set log.retention.ms=30m")).contains("deleted for good", "--yes");
        assertThat(operator.run(0, "setting list")).doesNotContain("log.retention.ms");
        operator.run(0, "setting set log.retention.ms=-1");
        operator.typing("log.retention.ms\n", 0, "setting set log.retention.ms=30d");
        operator.run(0, "setting set log.retention.ms=1d --node 2 --yes");
        awaitOutput("setting list retention.ms --node 1", "log.retention.ms cluster 2592000000");
        awaitOutput("setting list --node 2", "log.retention.ms node 86400000", "broker.rack file a");
        assertThat(operator.run(1, "setting unset log.retention.ms --node 1 --yes"))
                .contains("is not set for the node", "'cluster'");
        operator.call(403, "bob", "settings", "{'node':2,'name':'log.retention.ms'}");
        operator.call(200, "admin", "settings", "{'node':2,'name':'log.retention.ms'}");
        awaitOutput("setting list --node 2", "log.retention.ms cluster");
        assertThat(operator.run(2, "setting unset log.retention.ms")).contains("deleted for good");
        operator.run(0, "setting unset log.retention.ms --yes");

        Path file =
                Files.writeString(folder.resolve("secret"), "\uFEFFlistener.name.other.ssl.key.password=hunter2\r\n");
        operator.run(0, "setting set --node 1 --file " + file);
        awaitOutput("setting list --node 1", "ssl.key.password node (hidden)");
        assertThat(operator.run(0, "setting list --node 1 --json") + operator.call(200, "admin", "settings?node=1", ""))
                .doesNotContain("hunter2");
        assertThat(operator.run(1, "setting set broker.rack=c --node 1")).contains("broker.rack");
        assertThat(operator.run(1, "setting list --node 9")).contains("not a running broker; those are [1, 2, 3]");

        operator.run(0, "setting set consumer.session.timeout.ms=50s --group billing");
        awaitOutput("setting list --group billing", "consumer.session.timeout.ms group 50000");
        assertThat(operator.run(0, "setting list --node 1 --loggers")).contains("root node");
    }

    @Test
    void abortsAnOpenTransactionByItsIdOnly() throws Exception {
        create("paid", 1);
        try (Producer<String, String> producer = producer(Map.of("transactional.id", "till"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("paid", "1")).get();
            assertThat(operator.run(0, "transaction list")).contains("till Ongoing", "paid-0");
            assertThat(operator.run(0, "transaction hanging --topic paid --before 0s"))
                    .doesNotContain("paid")
                    .contains("1 open transaction");
            assertThat(operator.run(1, "transaction abort --topic paid --partition 0 --start-offset 0 --yes"))
                    .contains("belongs to the transactional id 'till'");
            assertThat(operator.run(2, "transaction abort till")).contains("paid-0 will never be committed", "--yes");
            assertThat(operator.typing("tall\n", 1, "transaction abort till")).contains("nothing was changed");
            operator.call(403, "bob", "transactions/abort", "{'transactional_id':'till'}");
            assertThat(operator.call(200, "bob", "transactions", "").path("data"))
                    .isEmpty();
            operator.typing("till\n", 0, "transaction abort till");
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
        }
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(end("paid", IsolationLevel.READ_COMMITTED))
                        .as("the end after one record and one marker")
                        .isEqualTo(2));
        awaitOutput(1, "transaction abort till --yes", "has no open transaction");
    }

    @Test
    void findsAndAbortsAHangingTransaction() throws Exception {
        create("stuck", 1);
        fill("stuck", 3);
        writeWithoutCoordinator("stuck", 900_001, System.currentTimeMillis() - 3_600_000);
        writeWithoutCoordinator("stuck", 900_002, System.currentTimeMillis());
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(operator.run(0, "transaction hanging"))
                        .contains("stuck 0 3 900001", "hanging")
                        .doesNotContain("900002"));
        assertThat(operator.call(200, "admin", "transactions/open", "").findValuesAsText("state"))
                .containsExactly("hanging", "unclaimed");
        assertThat(operator.run(1, "transaction abort --topic stuck --partition 0 --start-offset 2 --yes"))
                .contains("no open transaction starts at offset 2");
        operator.typing("stuck\n", 0, "transaction abort --topic stuck --partition 0 --start-offset 3");
        await().atMost(LIMIT).until(() -> end("stuck", IsolationLevel.READ_COMMITTED) == 4);
        operator.call(200, "admin", "transactions/abort", "{'topic':'stuck','partition':0,'start_offset':4}");
        await().atMost(LIMIT).until(() -> end("stuck", IsolationLevel.READ_COMMITTED) == 7);
    }

    @Test
    void aRecordThatIsProducedAgainKeepsItsPartitionWhileTopicAndKeyAreUnchanged() throws Exception {
        cluster.createTopic("customers", 6);
        cluster.createTopic("former", 6);
        try (Producer<String, String> producer = producer(Map.of())) {
            // Java's hash of this key chooses partition 1, and librdkafka's partition 4.
            producer.send(new ProducerRecord<>("customers", 4, "cust-7", "1")).get();
        }

        assertThat(produceAgain("customers", "'key':{'format':'same'}")).isEqualTo(4);
        assertThat(produceAgain("customers", "'key':{'text':'cust-7'}")).isEqualTo(4);
        assertThat(produceAgain("customers", "'key':{'format':'same'},'partition':2"))
                .isEqualTo(2);
        assertThat(produceAgain("former", "'key':{'format':'same'}")).isEqualTo(1);
        assertThat(produceAgain("customers", "'key':{'text':'cust-8'}"))
                .isEqualTo(produceAgain("former", "'key':{'text':'cust-8'}"));
    }

    private static int produceAgain(String topic, String fields) throws Exception {
        String draft = "{" + fields + ",'source':{'topic':'customers','partition':4,'offset':0}}";
        return operator.call(200, "admin", "topics/" + topic + "/records", draft)
                .path("partition")
                .asInt();
    }

    @Test
    void namesTheReadersThatTheBrokerAdmits() throws Exception {
        create("shop.orders", 1);
        operator.call(
                200,
                "admin",
                "acls",
                "{'user':'*','resource_type':'TOPIC','name':'shop.','prefixed':true,'operation':'CONSUMER'}");
        operator.run(0, "acl add --user carol --topic shop.orders --operation read --deny");
        awaitOutput(
                "acl readers shop.orders",
                "User:admin yes * - is in super.users",
                "User:carol no - - denied READ on topic shop.orders",
                "everybody else yes * - allowed READ on the prefix shop. for all users");
        await().atMost(LIMIT).untilAsserted(() -> {
            operator.call(200, "bob", "topics/shop.orders/records", "");
            operator.call(403, "carol", "topics/shop.orders/records", "");
        });
        operator.call(403, "bob", "readers?topic=shop.orders", "");
        assertThat(operator.refusal(
                        400, "acls", "{'user':'bob','resource_type':'TOPIC','name':'shop.*','operation':'READ'}"))
                .contains("is not a pattern");
        assertThat(operator.refusal(
                        400, "acls", "{'user':'bob','resource_type':'GROUP','name':'g','operation':'PRODUCER'}"))
                .contains("choose an operation");
    }

    @Test
    void onlyThoseWithTheRightChangeUsersQuotasAndTheBalancer() throws Exception {
        for (String path : List.of(
                "users",
                "users/password",
                "users/delete",
                "acls",
                "quotas",
                "elections",
                "moves/plan",
                "moves/cancel",
                "moves/throttle",
                "balance/execute",
                "balance/cancel")) {
            operator.call(403, "bob", path, "{}");
        }
        for (String path : List.of("users", "quotas", "moves", "settings")) {
            operator.call(403, "bob", path, "");
        }
        assertThat(operator.refusal(404, "users/password", "{'name':'nobody','password':'x'}"))
                .contains("does not exist");
        assertThat(operator.refusal(400, "users", "[]")).contains("JSON object");
        assertThat(operator.refusal(
                        400, "quotas", "{'entity':{'user':null},'quota':'request_percentage','value':'half'}"))
                .contains("not a number");
    }

    @Test
    void proposesTheNearestTopicAndGroupAndKnowsAnHttpPort() throws Exception {
        operator.run(0, "topic create invoices --config retention.ms=7d");
        operator.run(0, "topic alter invoices --config segment.bytes=1.5MiB");
        awaitOutput("topic describe invoices", "604800000", "1572864");
        assertThat(operator.run(1, "topic describe invoice")).contains("did you mean 'invoices'?");
        assertThat(operator.run(1, "partition move zzz --nodes 1")).contains("does not exist; create it with");
        operator.run(
                0,
                "group reset accounting --topic invoices --to-latest --execute --undo-file " + folder.resolve("undo"));
        awaitOutput(1, "group describe acounting", "did you mean 'accounting'?");
        assertThat(operator.run(
                        1,
                        "topic list --bootstrap-server "
                                + URI.create(cluster.httpUrl(1)).getAuthority()))
                .contains("this is an HTTP port");
    }

    /** It stops nodes, so it comes last. */
    @Test
    @Order(Integer.MAX_VALUE)
    void anUncleanElectionAsksForTheNameAndLosesWhatTheReplicaLacks() throws Exception {
        create("risky", 2, 3);
        fill("risky", 5);
        cluster.stopBroker(3);
        fill("risky", 5);
        cluster.stopBroker(2);
        cluster.startBroker(3);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(operator.run(2, "partition elect --unclean"))
                        .contains("have no leader: ", "risky-0", "lost for good"));
        awaitOutput(1, "transaction hanging --topic risky", "not searched in full");
        awaitOutput(1, "topic delete-records risky --all --dry-run", "risky-0 has no leader");
        awaitOutput(1, "partition dirs risky", "did not answer are missing: 2");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(operator.typing("risky\n", 0, "partition elect risky --unclean"))
                        .contains("risky 0 elected"));
        assertThat(end("risky", IsolationLevel.READ_UNCOMMITTED)).isEqualTo(5);
    }

    private static void awaitOutput(String line, String... parts) {
        awaitOutput(0, line, parts);
    }

    private static void awaitOutput(int exitCode, String line, String... parts) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(operator.run(exitCode, line)).contains(parts));
    }

    private static void create(String topic, Integer... replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas)))))
                .all()
                .get();
        await().atMost(LIMIT).ignoreExceptions().until(() -> end(topic, IsolationLevel.READ_UNCOMMITTED) == 0);
    }

    private static void fill(String topic, int kilobytes) {
        try (Producer<String, String> producer = producer(Map.of())) {
            for (int count = 0; count < kilobytes; count++) {
                var unused = producer.send(new ProducerRecord<>(topic, "x".repeat(1_000)));
            }
        }
    }

    private static Producer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", cluster.bootstrapServers(1));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Writes a transactional record as a producer of the first protocol, without telling a coordinator. */
    private static void writeWithoutCoordinator(String topic, long producerId, long timestampMs) throws IOException {
        ProduceRequestData data = new ProduceRequestData()
                .setTransactionalId("forgotten")
                .setAcks((short) -1)
                .setTimeoutMs(30_000);
        MemoryRecords records = MemoryRecords.withTransactionalRecords(
                Compression.NONE, producerId, (short) 0, 0, new SimpleRecord(timestampMs, new byte[1]));
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(records))));
        short version = 11;
        ByteBuffer request = new ProduceRequest(data, version)
                .serializeWithHeader(new RequestHeader(ApiKeys.PRODUCE, version, "test", 1));
        URI node = URI.create("kafka://" + cluster.bootstrapServers(1));
        try (Socket socket = new Socket(node.getHost(), node.getPort())) {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + request.remaining())
                            .putInt(request.remaining())
                            .put(request)
                            .array());
            assertThat(new DataInputStream(socket.getInputStream()).readInt()).isPositive();
        }
    }

    private static long end(String topic, IsolationLevel isolation) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()), new ListOffsetsOptions(isolation))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static TopicPartitionInfo partition(String topic) {
        return Partitions.of(admin, topic, List.of()).get(0);
    }

    private static List<Integer> replicas(String topic) {
        return partition(topic).replicas().stream().map(Node::id).toList();
    }
}
