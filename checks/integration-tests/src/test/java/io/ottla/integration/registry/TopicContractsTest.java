package io.ottla.integration.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.connect.source.Bystanders;
import io.ottla.integration.SmallClusters;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.schemas.Framing;
import io.ottla.serdes.avro.AvroSerializer;
import io.ottla.server.cli.Ran;
import io.ottla.testkit.OttlaCluster;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Topics that refuse records. Broker 1 leads them and lacks the role {@code registry}. Broker 3 has the only copy of the registry's log. */
@Tag("nodes")
@Tag("part:http")
class TopicContractsTest {
    private static final String VALUES = "confluent.value.schema.validation=true";
    private static final String CONTENT = "ottla.schema.validation.content=true";
    private static final byte[] TEXT = "secret".getBytes(UTF_8);

    private static OttlaCluster cluster;
    private static Admin admin;
    private static RegistryHttp registry;

    @BeforeAll
    static void start() throws Exception {
        cluster = SmallClusters.builder()
                .brokers(3)
                .set(1, "ottla.roles", "broker")
                .set(2, "ottla.registry.replication.factor", "1")
                .set(3, "ottla.registry.replication.factor", "1")
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("confluent.value.schema.validation", "true")
                .start();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        registry = new RegistryHttp(cluster.httpUrl(2));
        create("_schemas", List.of(3), "cleanup.policy=compact");
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    void aSettingInTheNodesFileHasNoEffect() throws Exception {
        try (RawProducer free = topic("free")) {
            assertAccepted(free.produce(RawProducer.values(TEXT)));
        }
    }

    @Test
    void aScheduledRecordKeepsItsTopicsContractAndIsStoredOnceThoughItIsRetried() throws Exception {
        topic("reminders", VALUES, CONTENT).close();
        create("reminders-free", List.of(1));
        create(ScheduledTopic.NAME, List.of(1));
        SimpleRecord good = scheduled("reminders", avro("reminders", order("Reminder", 0)));
        try (RawProducer raw = new RawProducer(cluster.bootstrapServers(1), ScheduledTopic.NAME)) {
            await().untilAsserted(() -> assertThat(
                            raw.produce(scheduled("reminders-free", TEXT), good, scheduled("reminders", TEXT))
                                    .recordErrors())
                    .singleElement()
                    .matches(error -> error.batchIndex() == 2
                            && error.batchIndexErrorMessage().contains("The value names")));

            MemoryRecords batch =
                    MemoryRecords.withIdempotentRecords(Compression.gzip().build(), 4_711, (short) 0, 0, good, good);
            PartitionProduceResponse first = raw.send(batch).receive();
            assertAccepted(first);
            assertThat(raw.send(batch).receive().baseOffset()).isEqualTo(first.baseOffset());
        }
        // The first record is the one by which the topic was found ready.
        assertThat(cluster.awaitRecords("reminders", 3)).hasSize(3);
    }

    private static SimpleRecord scheduled(String topic, byte[] value) {
        var record =
                ScheduledTopic.wrap(new ProducerRecord<byte[], byte[]>(topic, value), ScheduledTopic.DELAY_MS, 0, null);
        return new SimpleRecord(
                System.currentTimeMillis(), null, value, record.headers().toArray());
    }

    @Test
    void refusesSettingsThatCannotWork() {
        assertThatThrownBy(() -> create("typo", List.of(1), "confluent.key.subject.name.strategy=my.Own"))
                .hasMessageContaining("must be TopicNameStrategy");
        assertThatThrownBy(() -> set(ConfigResource.Type.TOPIC, "_schemas", VALUES))
                .hasMessageContaining("is internal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TopicName", "RecordName", "TopicRecordName"})
    void aRecordMustNameASchemaOfItsSubject(String strategy) throws Exception {
        String name = "io.confluent.kafka.serializers.subject." + strategy + "Strategy";
        byte[] foreign = avro("foreign", order("Foreign", 0));
        try (RawProducer raw = topic(
                strategy,
                VALUES,
                "confluent.key.schema.validation=true",
                "confluent.value.subject.name.strategy=" + name,
                "confluent.key.subject.name.strategy=" + name)) {
            for (String place : List.of("PrefixSchemaIdSerializer", "HeaderSchemaIdSerializer")) {
                RecordHeaders headers = new RecordHeaders();
                byte[] key = serializer(true, "key.subject.name.strategy=" + name, "key.schema.id.serializer=" + place)
                        .serialize(strategy, headers, order(strategy + "Key", 0));
                byte[] value = serializer(
                                false, "value.subject.name.strategy=" + name, "value.schema.id.serializer=" + place)
                        .serialize(strategy, headers, order(strategy, 0));
                SimpleRecord good = new SimpleRecord(System.currentTimeMillis(), key, value, headers.toArray());
                SimpleRecord tombstone = new SimpleRecord(System.currentTimeMillis(), TEXT, null);
                assertAccepted(raw.produce(good, tombstone));
                assertAccepted(raw.produce(good, good));

                for (SimpleRecord wrong : List.of(
                        new SimpleRecord(System.currentTimeMillis(), TEXT, foreign),
                        RawProducer.values(foreign)[0],
                        RawProducer.values(TEXT)[0],
                        RawProducer.values(Framing.withId(9_999, TEXT))[0])) {
                    var refusal = raw.produce(good, wrong, tombstone, wrong);
                    assertThat(RawProducer.error(refusal)).isEqualTo(Errors.INVALID_RECORD);
                    assertThat(refusal.recordErrors())
                            .extracting(one -> one.batchIndex())
                            .containsExactly(1, 3);
                    assertThat(refusal.toString())
                            .contains(wrong.key() == null ? "The value names" : "The key names")
                            .doesNotContain("secret");
                }
            }
        }
    }

    @Test
    void acceptsWhatAnotherNodeHasJustRegisteredOrSoftlyDeleted() throws Exception {
        try (RawProducer raw = topic("fresh", VALUES, CONTENT)) {
            byte[] last = null;
            for (int version = 0; version < 15; version++) {
                last = avro("fresh", order("Fresh", version));
                assertAccepted(raw.produce(RawProducer.values(last)));
            }
            registry.delete("/subjects/fresh-value").expect(200);
            assertThat(raw.produce(RawProducer.values(avro("other", order("Other", 0))))
                            .errorMessage())
                    .contains("is not in subject fresh-value");
            assertAccepted(raw.produce(RawProducer.values(last)));

            registry.delete("/subjects/fresh-value?permanent=true").expect(200);
            SimpleRecord[] gone = RawProducer.values(last);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> RawProducer.error(raw.produce(gone)) == Errors.INVALID_RECORD);
        }
    }

    @Test
    void aRefusalNamesSubjectAndFieldEverywhere() throws Exception {
        json(
                "people",
                "{'type':'object','properties':{'ages':{'additionalProperties':{'properties':{'years':{'type':'integer'}}}}}}");
        try (RawProducer raw = topic("plain", "ottla.schema.validation.json.subject=people")) {
            assertAccepted(raw.produce(RawProducer.values(bytes("{'ages':{'secret':{'years':7}}}"))));
            var refusal =
                    raw.produce(RawProducer.values(bytes("{}"), bytes("{'ages':{'secret':{'years':'secret'}}}"), TEXT));
            assertThat(refusal.recordErrors())
                    .extracting(one -> one.batchIndex())
                    .containsExactly(1, 2);
            assertThat(refusal.recordErrors().get(0).batchIndexErrorMessage())
                    .contains("subject people", "'type'", "field ages.*.years");
            assertThat(refusal.toString()).doesNotContain("secret");
        }
        assertThat(metrics())
                .contains("ottla_contract_violations_total{cause=\"content\",mode=\"refuse\",topic=\"plain\"} 2");
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(registry.get("/console/api/topics/plain")
                                .json()
                                .path("violations")
                                .toString())
                        .contains("\"cause\":\"content\"", "\"records\":2", "\"clients\":[\"raw\"]"));
        assertThat(Ran.command(
                                "topic describe plain -b " + cluster.bootstrapServers() + " --url "
                                        + cluster.httpUrl(2),
                                "")
                        .output())
                .containsPattern("content +refused +2 .* raw +The value does not fit .* subject people");
        assertThat(proxy("plain", "{'value':5}").toString()).contains("subject people");
    }

    @Test
    void theProxyRefusesOnlyTheWrongRecordsAndKeepsTheOrder() throws Exception {
        json("counts", "{'type':'integer'}");
        create("proxied", List.of(1), "ottla.schema.validation.json.subject=counts");
        await().until(() -> proxy("proxied", "{'value':'text'}").toString().contains("subject counts"));
        int records = 3_000;
        JsonNode answers = proxy(
                "proxied",
                IntStream.range(0, records)
                        .mapToObj(number -> number % 500 == 7 ? "{'value':'text'}" : "{'value':" + number + "}")
                        .collect(Collectors.joining(",")));
        long offset = 0;
        for (int number = 0; number < records; number++) {
            JsonNode answer = answers.get(number);
            if (number % 500 == 7) {
                assertThat(answer.path("error").asText()).contains("subject counts");
            } else {
                assertThat(answer.path("offset").asLong(-1))
                        .as(answer.toString())
                        .isEqualTo(offset++);
            }
        }
        assertThat(registry.get("/metrics").text()).contains("{cause=\"content\",mode=\"refuse\",topic=\"proxied\"}");
    }

    private static JsonNode proxy(String topic, String records) {
        return registry.send(registry.request("/topics/" + topic)
                        .header("Content-Type", "application/vnd.kafka.json.v2+json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(bytes("{'records':[" + records + "]}"))))
                .json()
                .path("offsets");
    }

    /** An application with an older class keeps the fields that it does not know, and writes them under its own schema. */
    @Test
    void protobufMayCarryTheFieldsOfANewerVersion() throws Exception {
        int id = registry.post(
                        "/subjects/relayed-value/versions",
                        RegistryHttp.body("syntax = \"proto3\"; message M { int32 a = 1; }", "PROTOBUF"))
                .expect(200)
                .json()
                .path("id")
                .asInt();
        try (RawProducer raw = topic("relayed", VALUES, CONTENT)) {
            assertAccepted(raw.produce(RawProducer.values(Framing.withId(id, new byte[] {0, 8, 1, 18, 1, 'x'}))));
            assertThat(raw.produce(RawProducer.values(Framing.withId(id, new byte[] {0, 8, 1, 18, 2, 'x'})))
                            .errorMessage())
                    .contains("cut off");
        }
    }

    @Test
    void connectTellsAGoodRecordOfARefusedBatchFromAWrongOne() throws Exception {
        topic("shared", VALUES).close();
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "linger.ms", 60_000),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            var good = producer.send(new ProducerRecord<>("shared", avro("shared", order("Shared", 0))));
            var wrong = producer.send(new ProducerRecord<>("shared", TEXT));
            producer.flush();
            assertThatThrownBy(good::get).cause().matches(Bystanders::isBystander);
            assertThatThrownBy(wrong::get).cause().matches(error -> !Bystanders.isBystander(error));
        }
    }

    @Test
    void findsTheSubjectThroughAnAliasAndInAnotherContext() throws Exception {
        byte[] meant = avro("meant", order("Meant", 0));
        registry.put("/config/aliased-value", "{\"alias\":\"meant-value\"}").expect(200);
        int id = registry.register(":.team:nested-value", "\"int\"");
        try (RawProducer aliased = topic("aliased", VALUES, CONTENT);
                RawProducer nested = topic("nested", VALUES, CONTENT)) {
            assertAccepted(aliased.produce(RawProducer.values(meant)));
            assertAccepted(nested.produce(RawProducer.values(Framing.withId(id, new byte[] {2}))));
        }
    }

    @Test
    void aRefusalAbortsOnlyItsTransaction() throws Exception {
        create("atomic", List.of(1), VALUES, CONTENT);
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "transactional.id", "atomic"),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.initTransactions();
            for (int version = 0; version < 3; version++) {
                var good = new ProducerRecord<byte[], byte[]>("atomic", avro("atomic", order("Atomic", version)));
                producer.beginTransaction();
                assertThatThrownBy(producer.send(new ProducerRecord<>("atomic", TEXT))::get)
                        .hasCauseInstanceOf(InvalidRecordException.class);
                producer.abortTransaction();
                producer.beginTransaction();
                Future<RecordMetadata> sent = producer.send(good);
                producer.commitTransaction();
                assertThat(sent.get().hasOffset()).isTrue();
            }
        }
    }

    @Test
    void aContractCanBeTriedFirst() throws Exception {
        byte[] good = avro("trial", order("Trial", 0));
        try (RawProducer raw = topic("trial", VALUES, "ottla.schema.validation.mode=count")) {
            assertAccepted(raw.produce(RawProducer.values(good, TEXT, Arrays.copyOf(good, good.length - 1))));
        }
        assertThat(metrics()).contains("{cause=\"no_schema\",mode=\"count\",topic=\"trial\"} 1");
        String command = "schema validate trial -b " + cluster.bootstrapServers() + " --url " + cluster.httpUrl(2);
        Ran tried = Ran.command(command + " --config " + CONTENT, "");
        assertThat(tried.output())
                .contains("offset 2: The value names no schema", "at the field note", "2 of 4 records");
        assertThat(tried.exitCode()).isEqualTo(1);
        assertThat(Ran.command(command + " --from 3", ""))
                .extracting(Ran::exitCode)
                .isEqualTo(0);
        assertThat(Ran.command(command + " --config retention.ms=1", "").output())
                .contains("is no setting of a contract");
        json("tried", "{'type':'object'}");
        assertThat(Ran.command(command + " --config ottla.schema.validation.json.subject=tried", "")
                        .output())
                .contains("of subject tried. The bytes are not JSON");
    }

    @Test
    void aStoredBatchIsADuplicateUnderALaterContract() throws Exception {
        try (RawProducer raw = topic("later")) {
            long offset = raw.send(7, 0, TEXT).receive().baseOffset();
            set(ConfigResource.Type.TOPIC, "later", VALUES);
            await().until(() -> RawProducer.error(raw.produce(RawProducer.values(TEXT))) == Errors.INVALID_RECORD);
            var again = raw.send(7, 0, TEXT).receive();
            assertAccepted(again);
            assertThat(again.baseOffset()).isEqualTo(offset);
        }
    }

    @Test
    void keepsTheOrderAndKnownIdsWhileTheRegistryIsDown() throws Exception {
        byte[] known = avro("outage", order("Outage", 0));
        try (RawProducer raw = topic("outage", VALUES)) {
            assertAccepted(raw.produce(RawProducer.values(known)));
            byte[] next = Framing.withId(7_777, TEXT);
            cluster.stopBroker(3);
            try {
                assertAccepted(raw.produce(RawProducer.values(known)));
                raw.send(8, 0, next).send(8, 1, known);
                assertThat(List.of(
                                raw.receive(),
                                raw.receive(),
                                raw.send(8, 2, known).receive()))
                        .extracting(RawProducer::error)
                        .containsOnly(Errors.NOT_ENOUGH_REPLICAS);
                assertThat(metrics())
                        .contains("ottla_contract_undecided_batches_total{mode=\"refuse\",topic=\"outage\"}");
            } finally {
                cluster.startBroker(3);
            }
            await().atMost(Duration.ofSeconds(90))
                    .until(() -> RawProducer.error(raw.produce(RawProducer.values(next))) == Errors.INVALID_RECORD);

            // The first batch must wait for the registry, and the others need not.
            raw.send(9, 0, avro("outage", order("Outage", 1))).send(9, 1, known).send(9, 2, known);
            var answers = List.of(raw.receive(), raw.receive(), raw.receive());
            answers.forEach(TopicContractsTest::assertAccepted);
            assertThat(answers).extracting(PartitionProduceResponse::baseOffset).isSorted();
        }
    }

    @Test
    void badInputCostsOnlyItsProducer() throws Exception {
        json("slow", "{'type':'string','pattern':'^(a+)+\\\\1b$'}");
        byte[] slow = bytes("'" + "a".repeat(60) + "'");
        int list = registry.register(
                "hostile-value",
                "{'type':'record','name':'L','fields':[{'name':'next','type':['null','L']}]}".replace('\'', '"'));
        byte[] deep = new byte[100_000];
        Arrays.fill(deep, (byte) 2);
        try (RawProducer pattern = topic("slow", "ottla.schema.validation.json.subject=slow");
                RawProducer hostile = topic("hostile", VALUES, CONTENT);
                RawProducer honest = topic("honest", VALUES, CONTENT)) {
            SimpleRecord[] good = RawProducer.values(avro("honest", order("Honest", 0)));
            pattern.send(MemoryRecords.withRecords(Compression.NONE, RawProducer.values(slow, slow, slow)));
            assertAccepted(honest.produce(good));
            var refusal = pattern.receive();
            assertThat(refusal.errorMessage()).contains("steps");
            assertThat(refusal.recordErrors()).hasSize(1);

            assertThat(hostile.produce(RawProducer.values(Framing.withId(list, deep)))
                            .errorMessage())
                    .contains("levels deep");
            byte[] huge = new byte[(int) io.ottla.limits.records.RecordLimit.inBatchOf(0) + 1];
            assertThat(hostile.send(MemoryRecords.withRecords(Compression.zstd().build(), RawProducer.values(huge)))
                            .receive()
                            .errorMessage())
                    .contains("too many to check");
            MemoryRecords damaged =
                    MemoryRecords.withRecords(Compression.snappy().build(), good);
            damaged.buffer().putLong(damaged.sizeInBytes() - 12, -1);
            assertThat(RawProducer.error(hostile.send(damaged).receive())).isEqualTo(Errors.CORRUPT_MESSAGE);
            assertAccepted(honest.produce(good));
        }
    }

    @Test
    void slowPatternsHoldUpNoOtherConnectionOfTheirUser() throws Exception {
        json("crowd", "{'type':'string','pattern':'^(a+)+\\\\1b$'}");
        List<RawProducer> crowd = new ArrayList<>();
        try (RawProducer honest = topic("crowd", "ottla.schema.validation.json.subject=crowd")) {
            SimpleRecord[] good = RawProducer.values(bytes("'aab'"));
            assertAccepted(honest.produce(good));
            while (crowd.size() < 20) {
                crowd.add(new RawProducer(cluster.bootstrapServers(1), "crowd").ready());
            }
            for (RawProducer slow : crowd) {
                slow.send(MemoryRecords.withRecords(
                        Compression.NONE, RawProducer.values(bytes("'" + "a".repeat(60) + "'"))));
            }
            assertAccepted(honest.produce(good));
            assertAccepted(honest.produce(good));
            assertThat(crowd).filteredOn(RawProducer::isAnswered).hasSizeLessThan(crowd.size() / 2);
        } finally {
            for (RawProducer slow : crowd) {
                slow.close();
            }
        }
    }

    @Test
    void deadLettersAreNotChecked() throws Exception {
        create("dlq.jobs", List.of(2), VALUES, "errors.deadletterqueue.group.enable=true");
        set(
                ConfigResource.Type.GROUP,
                "workers",
                "share.auto.offset.reset=earliest",
                "errors.deadletterqueue.topic.name=dlq.jobs",
                "errors.deadletterqueue.copy.record.enable=true");
        create("jobs", List.of(1));
        cluster.send("jobs", "k", "poison");
        try (var worker = new KafkaShareConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "group.id",
                        "workers",
                        "share.acknowledgement.mode",
                        "explicit"),
                new StringDeserializer(),
                new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            var job = await().atMost(Duration.ofSeconds(60))
                    .pollInSameThread()
                    .until(() -> worker.poll(Duration.ofMillis(200)), jobs -> !jobs.isEmpty());
            worker.acknowledge(job.iterator().next(), AcknowledgeType.REJECT);
            worker.commitSync();
        }
        assertThat(cluster.awaitRecords("dlq.jobs", 1).get(0).value()).isEqualTo("poison");
    }

    @Test
    void javasProducerIsJudgedThroughAFailoverAndRegistrations() throws Exception {
        create("moving", List.of(1, 2, 3), VALUES, CONTENT);
        Map<String, Object> client = Map.of("bootstrap.servers", cluster.bootstrapServers(), "linger.ms", 0);
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        try (Producer<String, Object> good = new KafkaProducer<>(client, new StringSerializer(), serializer(false));
                Producer<String, String> bad =
                        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            for (int number = 0; number < 100; number++) {
                sent.add(good.send(new ProducerRecord<>("moving", "k" + number, order("Moving", number / 10))));
                if (number == 45) {
                    cluster.killBroker(1);
                }
                if (number % 20 == 0) {
                    assertThatThrownBy(bad.send(new ProducerRecord<>("moving", "text"))::get)
                            .hasCauseInstanceOf(InvalidRecordException.class)
                            .hasMessageContaining("subject moving-value");
                }
            }
            for (int number = 0; number < sent.size(); number++) {
                assertThat(sent.get(number).get().offset()).isEqualTo(number);
            }
        } finally {
            cluster.startAll();
        }
    }

    @Test
    void theCheckOfContentAloneChecksTheValues() throws Exception {
        try (RawProducer alone = topic("alone", CONTENT);
                RawProducer off = topic("off", CONTENT, "confluent.value.schema.validation=false")) {
            assertThat(RawProducer.error(alone.produce(RawProducer.values(TEXT))))
                    .isEqualTo(Errors.INVALID_RECORD);
            assertAccepted(alone.produce(RawProducer.values(avro("alone", order("Alone", 0)))));
            assertAccepted(off.produce(RawProducer.values(TEXT)));
        }
    }

    @Test
    void aContractCanTakeOnlyTheNewestVersions() throws Exception {
        byte[][] versions = Stream.of(1, 2, 3)
                .map(version -> avro("tight", order("Tight", version)))
                .toArray(byte[][]::new);
        try (RawProducer raw = topic("tight", VALUES, "ottla.schema.validation.versions=2")) {
            assertAccepted(raw.produce(RawProducer.values(versions[1], versions[2])));
            assertThat(raw.produce(RawProducer.values(versions[0])).errorMessage())
                    .contains("version 1 of subject tight-value", "only its newest 2 versions");

            registry.delete("/subjects/tight-value/versions/3").expect(200);

            assertAccepted(raw.produce(RawProducer.values(versions[0], versions[1])));
            assertThat(RawProducer.error(raw.produce(RawProducer.values(versions[2]))))
                    .isEqualTo(Errors.INVALID_RECORD);
        }
    }

    @Test
    void plainJsonGetsTheVersionsAndFormatsThatItsTopicAsksFor() throws Exception {
        String subject = "ottla.schema.validation.json.subject=days";
        registry.put("/config/days", "{\"compatibility\":\"NONE\"}").expect(200);
        json("days", "{'type':'integer'}");
        json("days", "{'type':'string','format':'date','pattern':'^[^[]+$'}");
        try (RawProducer wide = topic("wide", subject);
                RawProducer narrow = topic(
                        "narrow",
                        subject,
                        "ottla.schema.validation.versions=1",
                        "ottla.schema.validation.formats=true")) {
            assertAccepted(wide.produce(RawProducer.values(bytes("5"), bytes("'monday'"))));
            assertAccepted(narrow.produce(RawProducer.values(bytes("'2026-12-01'"))));
            assertThat(narrow.produce(RawProducer.values(bytes("5"))).errorMessage())
                    .contains("'type'");
            assertThat(narrow.produce(RawProducer.values(bytes("'monday'"))).errorMessage())
                    .contains("'format'");
        }
    }

    @Test
    void aSchemaThatCannotCheckRecordsIsRefusedWithItsContract() throws Exception {
        registry.put("/config/broken-value", "{\"validateNewSchemas\":false,\"compatibility\":\"NONE\"}")
                .expect(200);
        json("broken-value", "{'properties':{'a':{'pattern':'[z-a]'}}}");
        String why = "Version 1 of subject broken-value cannot check records: the pattern \"[z-a]\"";

        assertThatThrownBy(() -> create("broken", List.of(1), VALUES, CONTENT)).hasMessageContaining(why);
        topic("broken", VALUES).close();
        assertThatThrownBy(() -> set(ConfigResource.Type.TOPIC, "broken", CONTENT))
                .hasMessageContaining(why);

        json("broken-value", "{'properties':{'a':{'pattern':'[a-z]'}}}");
        registry.delete("/subjects/broken-value/versions/1").expect(200);
        set(ConfigResource.Type.TOPIC, "broken", CONTENT);
    }

    private static void assertAccepted(PartitionProduceResponse response) {
        assertThat(RawProducer.error(response)).as(response.errorMessage()).isEqualTo(Errors.NONE);
    }

    private static String metrics() {
        return new RegistryHttp(cluster.httpUrl(1)).get("/metrics").text();
    }

    private static RawProducer topic(String name, String... settings) throws Exception {
        create(name, List.of(1), settings);
        return new RawProducer(cluster.bootstrapServers(1), name).ready();
    }

    private static void create(String name, List<Integer> replicas, String... settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, replicas)).configs(map(settings))))
                .all()
                .get();
    }

    private static void set(ConfigResource.Type type, String name, String... settings) throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        map(settings)
                .forEach((key, value) ->
                        changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), changes))
                .all()
                .get();
    }

    private static Map<String, String> map(String... settings) {
        return Stream.of(settings)
                .map(one -> one.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static Serializer<Object> serializer(boolean key, String... settings) {
        Map<String, String> all = map(settings);
        all.put("schema.registry.url", cluster.httpUrl(2));
        Serializer<Object> serializer = new AvroSerializer<>();
        serializer.configure(all, key);
        return serializer;
    }

    private static byte[] avro(String topic, Object record) {
        return serializer(false).serialize(topic, record);
    }

    /** Each version has another default. */
    private static Object order(String name, int version) {
        String schema = "{'type':'record','name':'%s','fields':[{'name':'note','type':'string','default':'%d'}]}"
                .formatted(name, version);
        GenericData.Record order = new GenericData.Record(new Schema.Parser().parse(schema.replace('\'', '"')));
        order.put("note", "secret");
        return order;
    }

    private static void json(String subject, String schema) {
        registry.post("/subjects/" + subject + "/versions", RegistryHttp.body(schema.replace('\'', '"'), "JSON"))
                .expect(200);
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(UTF_8);
    }
}
