package io.ottla.multinode.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.utils.Utils;

/** Requests on the Kafka port that make a node keep or build much. Each act checks its answers. */
record HoardingClients(String bootstrap, String logins, HttpUser alice) {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    Map<String, Runnable> acts() {
        return Map.of(
                "a topology", this::joinsWithTooManyTasks,
                "all share sessions", this::opensAllShareSessions,
                "many share partitions", this::fetchesForEverNewShareGroups,
                "many groups", this::commitsUnderEverNewGroupNames,
                "many producers", this::writesWithEverNewProducerIds,
                "repeated names", this::namesOneTopicManyTimes);
    }

    private void joinsWithTooManyTasks() {
        String topic = "tenant-" + System.nanoTime();
        JavaClients.createTopic(bootstrap, topic, 100, Map.of());
        StreamsGroupHeartbeatRequestData join = new StreamsGroupHeartbeatRequestData()
                .setGroupId(topic)
                .setMemberId("m")
                .setProcessId("p")
                .setRebalanceTimeoutMs(30_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology()
                        .setSubtopologies(IntStream.range(0, 2_000)
                                .mapToObj(id -> new StreamsGroupHeartbeatRequestData.Subtopology()
                                        .setSubtopologyId(String.valueOf(id))
                                        .setSourceTopics(List.of(topic)))
                                .toList()));
        RequestHeader header = new RequestHeader(ApiKeys.STREAMS_GROUP_HEARTBEAT, (short) 0, "raw", 0);
        byte[] request = Utils.toArray(
                new StreamsGroupHeartbeatRequest.Builder(join).build((short) 0).serializeWithHeader(header));

        try (Admin admin = JavaClients.admin(bootstrap);
                RawConnection connection = RawConnection.open(Utils.getPort(bootstrap))) {
            // This waits until the group has a coordinator.
            JavaClients.get(admin.listConsumerGroupOffsets(topic).all());
            await().atMost(PATIENCE).untilAsserted(() -> {
                connection.request(request);
                assertThat(AbstractResponse.parseResponse(connection.response(), header)
                                .toString())
                        .contains("200000 tasks, but a group may have");
            });
        }
    }

    private void commitsUnderEverNewGroupNames() {
        String topic = "tenant-" + System.nanoTime();
        JavaClients.createTopic(bootstrap, topic, 50, Map.of());
        Map<TopicPartition, OffsetAndMetadata> offsets = IntStream.range(0, 50)
                .boxed()
                .collect(Collectors.toMap(
                        number -> new TopicPartition(topic, number),
                        number -> new OffsetAndMetadata(0, "m".repeat(4_000))));
        List<String> groups = new ArrayList<>();
        try (Admin admin = JavaClients.admin(bootstrap)) {
            groups.addAll(commitUntilRefused(admin, topic, offsets));
            try (Consumer<String, String> consumer =
                    JavaClients.consumer(bootstrap, Map.of("group.id", topic, "group.protocol", "consumer"))) {
                consumer.subscribe(IntStream.range(0, 2_000)
                        .mapToObj(number -> "t".repeat(200) + number)
                        .toList());
                assertThatThrownBy(() -> consumer.poll(PATIENCE)).hasStackTraceContaining("PolicyViolationException");
            }

            JavaClients.get(
                    admin.alterConsumerGroupOffsets(groups.get(0), offsets).all());
            JavaClients.get(admin.alterConsumerGroupOffsets(
                            "alice-" + topic, Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
                    .all());
            groups.addAll(takesTheReserveWithSmallGroups(topic, offsets));
            awaitWarning("heap", "groups of tenant*");
            JavaClients.get(admin.deleteConsumerGroups(groups).all());
            JavaClients.get(admin.alterConsumerGroupOffsets(topic, offsets).all());
        }
    }

    private void namesOneTopicManyTimes() {
        var resource = new DescribeConfigsRequestData.DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName("orders")
                .setConfigurationKeys(null);
        DescribeConfigsRequestData describe = new DescribeConfigsRequestData()
                .setIncludeSynonyms(true)
                .setIncludeDocumentation(true)
                .setResources(Collections.nCopies(30_000, resource));
        RequestHeader header = new RequestHeader(ApiKeys.DESCRIBE_CONFIGS, (short) 4, "raw", 0);

        try (RawConnection connection = RawConnection.open(Utils.getPort(bootstrap))) {
            connection.request(Utils.toArray(new DescribeConfigsRequest.Builder(describe)
                    .build((short) 4)
                    .serializeWithHeader(header)));
            assertThat(AbstractResponse.parseResponse(connection.response(), header)
                            .errorCounts())
                    .containsExactly(Map.entry(Errors.NONE, 9));
        }
    }

    private void opensAllShareSessions() {
        try (RawConnection connection = RawConnection.open(Utils.getPort(bootstrap))) {
            assertThat(IntStream.range(0, 3_000)
                            .mapToObj(member -> openShareSession(
                                    connection, new ShareFetchRequestData().setGroupId("tenant-sessions")))
                            .filter(error -> error != Errors.NONE)
                            .findFirst())
                    .contains(Errors.SHARE_SESSION_LIMIT_REACHED);

            String queue = "$C/share-groups/alice-" + System.nanoTime() + "/topics/orders/records?timeout_ms=30000";
            assertThat(alice.get(queue).findValuesAsText("offset")).isNotEmpty();
        }
    }

    private void fetchesForEverNewShareGroups() {
        String topic = "tenant-" + System.nanoTime();
        JavaClients.createTopic(bootstrap, topic, 200, Map.of());
        try (Admin admin = login("mallory");
                RawConnection connection = RawConnection.open(Utils.getPort(bootstrap))) {
            Uuid id = JavaClients.get(admin.describeTopics(List.of(topic)).allTopicNames())
                    .get(topic)
                    .topicId();
            assertThat(IntStream.range(0, 1_000)
                            .mapToObj(group -> openShareSession(
                                    connection, fetchOf(id, 200).setGroupId(topic + group)))
                            .filter(error -> error != Errors.NONE)
                            .findFirst())
                    .contains(Errors.SHARE_SESSION_LIMIT_REACHED);

            String queue = "$C/share-groups/alice-" + System.nanoTime() + "/topics/orders/records?timeout_ms=30000";
            assertThat(alice.get(queue).findValuesAsText("offset")).isNotEmpty();
        }
    }

    private static ShareFetchRequestData fetchOf(Uuid id, int partitions) {
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(id);
        IntStream.range(0, partitions)
                .forEach(number ->
                        topic.partitions().add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(number)));
        ShareFetchRequestData fetch =
                new ShareFetchRequestData().setMaxBytes(1_000).setMaxRecords(1).setBatchSize(1);
        fetch.topics().add(topic);
        return fetch;
    }

    private static Errors openShareSession(RawConnection connection, ShareFetchRequestData open) {
        open.setMemberId(Uuid.randomUuid().toString());
        RequestHeader header = new RequestHeader(ApiKeys.SHARE_FETCH, (short) 1, "raw", 0);
        connection.request(Utils.toArray(new ShareFetchRequest(open, (short) 1).serializeWithHeader(header)));
        return ((ShareFetchResponse) AbstractResponse.parseResponse(connection.response(), header)).error();
    }

    private List<String> takesTheReserveWithSmallGroups(String prefix, Map<TopicPartition, OffsetAndMetadata> many) {
        Map<TopicPartition, OffsetAndMetadata> few = new HashMap<>(many);
        few.keySet().removeIf(partition -> partition.partition() >= 12);
        try (Admin greedy = login("mallory");
                Admin other = login("alice")) {
            List<String> groups = commitUntilRefused(greedy, prefix + "-small", few);
            JavaClients.get(
                    other.alterConsumerGroupOffsets(prefix + "-alice", few).all());
            return groups;
        }
    }

    private Admin login(String user) {
        Map<String, Object> settings = new HashMap<>(CrowdedNode.login(user));
        settings.put("bootstrap.servers", logins);
        return Admin.create(settings);
    }

    private static List<String> commitUntilRefused(
            Admin admin, String prefix, Map<TopicPartition, OffsetAndMetadata> offsets) {
        List<String> groups = new ArrayList<>();
        assertThatThrownBy(() -> {
                    while (groups.size() < 2_000) {
                        String group = prefix + "-" + groups.size();
                        JavaClients.get(
                                admin.alterConsumerGroupOffsets(group, offsets).all());
                        groups.add(group);
                    }
                })
                .hasStackTraceContaining("PolicyViolationException");
        return groups;
    }

    private void writesWithEverNewProducerIds() {
        String topic = fillsTheHeapWithProducers();
        try (Admin admin = JavaClients.admin(bootstrap)) {
            JavaClients.get(admin.deleteTopics(List.of(topic)).all());
        }
    }

    /** Returns their topic. */
    String fillsTheHeapWithProducers() {
        String topic = "tenant-" + System.nanoTime();
        JavaClients.createTopic(bootstrap, topic, 100, Map.of());
        assertThat(JavaClients.ends(bootstrap, topic)).hasSize(100);

        try (RawConnection connection = RawConnection.open(Utils.getPort(bootstrap))) {
            assertThat(LongStream.range(0, 20_000)
                            .mapToObj(id -> produce(connection, topic, id))
                            .filter(answer -> answer.contains("heap is short"))
                            .findFirst())
                    .isPresent();
        }
        awaitWarning("heap", "producers of " + topic);

        try (Producer<String, String> producer = JavaClients.producer(bootstrap, Map.of())) {
            assertThat(producer.send(new ProducerRecord<>("tenant-typed", "fine")))
                    .succeedsWithin(PATIENCE);
        }
        return topic;
    }

    private static String produce(RawConnection connection, String topic, long producerId) {
        MemoryRecords batch = MemoryRecords.withIdempotentRecords(
                Compression.NONE, producerId, (short) 0, 0, new SimpleRecord(System.currentTimeMillis(), new byte[1]));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(30_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(IntStream.range(0, 100)
                                .mapToObj(number -> new ProduceRequestData.PartitionProduceData()
                                        .setIndex(number)
                                        .setRecords(batch))
                                .toList()));
        RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, (short) 9, "raw", 0);
        connection.request(Utils.toArray(new ProduceRequest(request, (short) 9).serializeWithHeader(header)));
        return String.valueOf(((ProduceResponse) AbstractResponse.parseResponse(connection.response(), header))
                .data()
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .errorMessage());
    }

    private void awaitWarning(String subject, String reason) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                alice.call("GET", "/console/api/problems", "").body())
                        .contains(subject, reason));
    }
}
