package io.ottla.multinode.soak;

import static io.ottla.multinode.harness.JavaClients.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.JavaClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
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
import org.awaitility.core.ConditionFactory;

/**
 * A team that comes, works and goes. It has a user with rights and a quota, topics, producers, groups of every kind and two connectors.
 * The operator deletes what never expires. Producers, transactional ids, consumer groups and a member over HTTP are left behind.
 */
final class Tenant {
    /** These two topics outlast all tenants. One is tiered and expires, and the other is compacted. */
    static final String EVENTS = "shared-events";

    static final String TABLE = "shared-table";
    static final String PASSWORD = "only-for-this-test";
    static final Map<String, String> TIERED = Map.of("remote.storage.enable", "true", "local.retention.ms", "1000");

    private static final int RECORDS = 20;
    private static final Duration POLL = Duration.ofMillis(100);

    private final String name;
    private final String topic;
    private final Admin admin;
    private final String bootstrap;
    private final PatientCaller operator;
    private final Path files;

    /** {@code bootstrap} names a listener with logins. The files of the connectors go into a folder of the tenant's name. */
    Tenant(int number, Admin admin, String bootstrap, PatientCaller operator, Path folder) {
        name = "team" + number;
        topic = name + "-orders";
        this.admin = admin;
        this.bootstrap = bootstrap;
        this.operator = operator;
        files = folder.resolve(name);
    }

    static void addUser(Admin admin, String user) {
        var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, credential, PASSWORD)))
                .all());
    }

    void come() {
        addUser(admin, name);
        get(admin.createAcls(acls()).all());
        setQuota(1e7);
        setQueuesStart(AlterConfigOp.OpType.SET);
        get(admin.createTopics(List.of(
                        new NewTopic(topic, 2, (short) 3).configs(TIERED), new NewTopic(name + "-lines", 1, (short) 3)))
                .all());
    }

    void work() {
        produce();
        List.of("classic", "consumer").forEach(this::consume);
        doJobs();
        callOverHttp();
        runConnectors();
    }

    void go() {
        soon().untilAsserted(() -> get(admin.deleteShareGroups(List.of(queue())).all()));
        setQueuesStart(AlterConfigOp.OpType.DELETE);
        get(admin.deleteTopics(List.of(topic, name + "-lines")).all());
        get(admin.alterClientQuotas(quota(new ClientQuotaAlteration.Op("producer_byte_rate", null)))
                .all());
        get(admin.deleteAcls(acls().stream().map(AclBinding::toFilter).toList()).all());
        get(admin.alterUserScramCredentials(
                        List.of(new UserScramCredentialDeletion(name, ScramMechanism.SCRAM_SHA_512)))
                .all());
    }

    private void produce() {
        // Every node must know the user and the topics first.
        soon().untilAsserted(() -> {
            try (Producer<String, String> producer = JavaClients.producer(bootstrap, client(Map.of()))) {
                get(producer.send(new ProducerRecord<>(TABLE, name, "here")));
                get(producer.send(new ProducerRecord<>(TABLE, name, null)));
                assertThat(producer.partitionsFor(topic)).hasSize(2);
            }
        });
        try (Producer<String, String> producer =
                JavaClients.producer(bootstrap, client(Map.of("transactional.id", name + "-writer")))) {
            producer.initTransactions();
            for (Runnable end : List.<Runnable>of(producer::abortTransaction, producer::commitTransaction)) {
                producer.beginTransaction();
                for (int number = 0; number < RECORDS; number++) {
                    var unusedOwn = producer.send(new ProducerRecord<>(topic, number % 2, name, "x".repeat(200)));
                    var unusedShared = producer.send(new ProducerRecord<>(EVENTS, name, "x".repeat(200)));
                }
                producer.flush();
                end.run();
            }
        }
    }

    private void consume(String protocol) {
        Map<String, Object> settings = Map.of(
                "group.id", name + "-" + protocol, "group.protocol", protocol, "isolation.level", "read_committed");
        try (Consumer<String, String> consumer = JavaClients.consumer(bootstrap, client(settings))) {
            consumer.subscribe(List.of(topic, TABLE));
            await().atMost(ClusterOfProcesses.WITHIN)
                    .pollInSameThread()
                    .until(() -> consumer.poll(POLL).records(topic).iterator().hasNext());
            consumer.commitSync();
        }
    }

    private void doJobs() {
        try (ShareConsumer<String, String> worker =
                JavaClients.shareConsumer(bootstrap, client(Map.of("group.id", queue())))) {
            worker.subscribe(List.of(topic));
            await().atMost(ClusterOfProcesses.WITHIN)
                    .pollInSameThread()
                    .until(() -> !worker.poll(POLL).isEmpty());
            worker.commitSync();
        }
    }

    private void callOverHttp() {
        PatientCaller own = new PatientCaller(operator.address(), name, PASSWORD);
        String cluster = "/v3/clusters/" + get(admin.describeCluster().clusterId());
        own.text("POST", cluster + "/topics/" + topic + "/records", "{\"value\": {\"type\": \"JSON\", \"data\": 1}}");
        String members = cluster + "/consumer-groups/" + name + "-http/members";
        own.text("POST", members, "{\"member_name\": \"a\", \"topics\": [\"" + topic + "\"]}");
        own.text("GET", members + "/a/records?timeout_ms=100", "");
        String group = cluster + "/share-groups/" + queue();
        JsonNode job = soon().until(
                        () -> own.json("GET", group + "/topics/" + topic + "/records?timeout_ms=1000", "")
                                .at("/data/0"),
                        JsonNode::isObject);
        own.text("POST", group + "/receipts/" + job.path("receipt").asText() + "/accept", "");
    }

    private void runConnectors() {
        Folders.make(files);
        Path input = Folders.write(files.resolve("in"), name + "\n");
        String config = "{\"connector.class\": \"%s\", \"file\": \"%s\", \"%s\": \"" + name + "-lines\"}";
        String source = "/connectors/" + name + "-source";
        String sink = "/connectors/" + name + "-sink";
        operator.text("PUT", source + "/config", config.formatted("FileStreamSource", input, "topic"));
        operator.text("PUT", sink + "/config", config.formatted("FileStreamSink", files.resolve("out"), "topics"));
        soon().untilAsserted(() -> assertThat(files.resolve("out")).content().contains(name));
        // A source's offsets outlast it, as in Kafka.
        operator.text("PUT", source + "/stop", "");
        soon().untilAsserted(() -> operator.text("DELETE", source + "/offsets", ""));
        List.of(source, sink).forEach(connector -> operator.text("DELETE", connector, ""));
        Folders.delete(files);
    }

    private String queue() {
        return name + "-queue";
    }

    private Map<String, Object> client(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("client.id", name + "-client");
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", "SCRAM-SHA-512");
        settings.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password=\"%s\";"
                        .formatted(name, PASSWORD));
        return settings;
    }

    private List<AclBinding> acls() {
        var all = new AccessControlEntry("User:" + name, "*", AclOperation.ALL, AclPermissionType.ALLOW);
        return Stream.concat(
                        Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                                .map(type -> new ResourcePattern(type, name + "-", PatternType.PREFIXED)),
                        Stream.of(new ResourcePattern(ResourceType.TOPIC, "shared-", PatternType.PREFIXED)))
                .map(pattern -> new AclBinding(pattern, all))
                .toList();
    }

    private void setQuota(double bytesPerSecond) {
        get(admin.alterClientQuotas(quota(new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond)))
                .all());
    }

    private List<ClientQuotaAlteration> quota(ClientQuotaAlteration.Op change) {
        return List.of(new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, name)), List.of(change)));
    }

    private void setQueuesStart(AlterConfigOp.OpType change) {
        AlterConfigOp start = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), change);
        get(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, queue()), List.of(start)))
                .all());
    }

    private static ConditionFactory soon() {
        return await().atMost(ClusterOfProcesses.WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .ignoreExceptions();
    }
}
