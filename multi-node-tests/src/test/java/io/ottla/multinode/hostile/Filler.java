package io.ottla.multinode.hostile;

import static io.ottla.multinode.harness.JavaClients.get;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.utils.Utils;

/** A team that adds to each held share of the heap in steps of about half a megabyte. A step returns false if it was refused. */
final class Filler implements AutoCloseable {
    static final String PREFIX = "team";

    private static final String WIDE = PREFIX + "-wide";
    private static final int PARTITIONS = 100;

    final List<String> groups = new ArrayList<>();
    final List<String> topics = new ArrayList<>(List.of(WIDE));
    final List<String> subjects = new ArrayList<>();

    private final List<OttlaProcess> nodes;
    private final Admin admin;
    private final Uuid wideId;
    private final List<RawConnection> connections;
    private final HttpClient http = HttpClient.newHttpClient();
    private int made;

    Filler(List<OttlaProcess> nodes) {
        this.nodes = nodes;
        String bootstrap = nodes.get(0).bootstrap();
        JavaClients.createTopic(bootstrap, new NewTopic(WIDE, PARTITIONS, (short) nodes.size()));
        JavaClients.ends(bootstrap, WIDE);
        this.admin = JavaClients.admin(bootstrap);
        this.wideId = get(admin.describeTopics(List.of(WIDE)).allTopicNames())
                .get(WIDE)
                .topicId();
        this.connections = nodes.stream()
                .map(node -> RawConnection.open(node.addresses().kafkaPort()))
                .toList();
    }

    /** The steps by the label of their share. */
    Map<String, BooleanSupplier> steps() {
        return new TreeMap<>(Map.of(
                "partitions", this::addsPartitions,
                "settings", this::addsSettings,
                "producers", this::addsProducers,
                "groups", this::addsGroups,
                "transactional_ids", this::addsTransactionalIds,
                "share_partitions", this::addsSharePartitions,
                "schemas", this::addsSchemas));
    }

    private String name() {
        return PREFIX + "-" + made++;
    }

    private boolean addsPartitions() {
        String topic = name();
        return passes(admin.createTopics(List.of(new NewTopic(topic, 30, (short) nodes.size())))
                        .all())
                && topics.add(topic);
    }

    private boolean addsSettings() {
        AlterConfigOp set =
                new AlterConfigOp(new ConfigEntry("consumer.session.timeout.ms", "50000"), AlterConfigOp.OpType.SET);
        return passes(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, name() + "s".repeat(9_000)), List.of(set)))
                .all());
    }

    boolean addsGroups() {
        Map<TopicPartition, OffsetAndMetadata> offsets = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(
                        number -> new TopicPartition(WIDE, number),
                        number -> new OffsetAndMetadata(0, "€".repeat(500))));
        return IntStream.range(0, 5 * nodes.size()).allMatch(any -> {
            String group = name();
            return passes(admin.alterConsumerGroupOffsets(group, offsets).all()) && groups.add(group);
        });
    }

    private boolean addsTransactionalIds() {
        List<Integer> leaders = leaders(Topic.TRANSACTION_STATE_TOPIC_NAME);
        List<Sent> inits = new ArrayList<>();
        for (int count = 0; count < 100 * nodes.size(); count++) {
            String id = name() + "i".repeat(3_000);
            var init = new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(60_000);
            int leader = leaders.get(Utils.abs(id.hashCode()) % leaders.size());
            inits.add(send(leader, new InitProducerIdRequest.Builder(init).build((short) 1)));
        }
        return lacks(Errors.POLICY_VIOLATION, inits);
    }

    private boolean addsProducers() {
        Map<Integer, List<Integer>> led = widePartitionsByLeader();
        List<Sent> writes = new ArrayList<>();
        for (int producer = 0; producer < 30; producer++) {
            MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                    Compression.NONE,
                    1_000_000_000L + made++,
                    (short) 0,
                    0,
                    new SimpleRecord(System.currentTimeMillis(), new byte[1]));
            led.forEach((leader, numbers) -> {
                var topic = new ProduceRequestData.TopicProduceData().setName(WIDE);
                numbers.forEach(number -> topic.partitionData()
                        .add(new ProduceRequestData.PartitionProduceData()
                                .setIndex(number)
                                .setRecords(batch)));
                ProduceRequestData request =
                        new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
                request.topicData().add(topic);
                writes.add(send(leader, new ProduceRequest(request, (short) 9)));
            });
        }
        return lacks(Errors.KAFKA_STORAGE_ERROR, writes);
    }

    private boolean addsSharePartitions() {
        List<Sent> fetches = new ArrayList<>();
        widePartitionsByLeader().forEach((leader, numbers) -> {
            var topic = new ShareFetchRequestData.FetchTopic().setTopicId(wideId);
            numbers.forEach(number ->
                    topic.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(number)));
            ShareFetchRequestData fetch = new ShareFetchRequestData()
                    .setGroupId(name())
                    .setMemberId(Uuid.randomUuid().toString())
                    .setMaxBytes(1_000)
                    .setMaxRecords(1)
                    .setBatchSize(1);
            fetch.topics().add(topic);
            fetches.add(send(leader, new ShareFetchRequest(fetch, (short) 1)));
        });
        return lacks(Errors.SHARE_SESSION_LIMIT_REACHED, fetches);
    }

    private boolean addsSchemas() {
        String subject = name();
        String schema = "{\"schemaType\": \"JSON\", \"schema\": \"{\\\"title\\\": \\\"" + subject + "€".repeat(150_000)
                + "\\\"}\"}";
        HttpResponse<String> answer = call(nodes.get(0), "POST", "/subjects/" + subject + "/versions", schema);
        if (answer.statusCode() != 200 && !answer.body().contains("heap is short")) {
            throw new AssertionError(answer.body());
        }
        return answer.statusCode() == 200 && subjects.add(subject);
    }

    HttpResponse<String> call(OttlaProcess node, String method, String path, String body) {
        return http.sendAsync(
                        HttpRequest.newBuilder(
                                        URI.create("http://" + node.addresses().http() + path))
                                .method(method, HttpRequest.BodyPublishers.ofString(body))
                                .header("Content-Type", "application/json")
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private List<Integer> leaders(String topic) {
        return get(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic).partitions().stream()
                .map(partition -> partition.leader().id())
                .toList();
    }

    private Map<Integer, List<Integer>> widePartitionsByLeader() {
        return IntStream.range(0, PARTITIONS).boxed().collect(Collectors.groupingBy(leaders(WIDE)::get));
    }

    private record Sent(RawConnection connection, RequestHeader header) {}

    private Sent send(int node, AbstractRequest request) {
        Sent sent =
                new Sent(connections.get(node - 1), new RequestHeader(request.apiKey(), request.version(), "raw", 0));
        sent.connection().request(Utils.toArray(request.serializeWithHeader(sent.header())));
        return sent;
    }

    /** Reads all responses, and returns whether none has this error. */
    private static boolean lacks(Errors refusal, List<Sent> requests) {
        List<Errors> errors = new ArrayList<>();
        requests.forEach(sent ->
                errors.addAll(AbstractResponse.parseResponse(sent.connection().response(), sent.header())
                        .errorCounts()
                        .keySet()));
        return !errors.contains(refusal);
    }

    private static boolean passes(Future<?> answer) {
        try {
            answer.get();
            return true;
        } catch (ExecutionException | InterruptedException failure) {
            if (failure.getCause() instanceof PolicyViolationException) {
                return false;
            }
            throw new AssertionError(failure);
        }
    }

    @Override
    public void close() {
        connections.forEach(RawConnection::close);
        admin.close();
    }
}
