package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.connect.Plugins;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Applications that were compiled against a release of Streams, and the state folder that they wrote with that release. From 0.2.0
 * on, the application is a streams group. From 0.3.0 on, it has transactional stores and has crashed. Only 0.1.0 has layouts of its own.
 */
record StreamsData(Fixture fixture) {
    private static final int RECORDS = 1_000;

    /** Settings with which a streams group soon gives up a member that has crashed. */
    static NodeSettings enable(NodeSettings settings) {
        return settings.with("group.streams.initial.rebalance.delay.ms", "0")
                .with("group.streams.min.heartbeat.interval.ms", "500")
                .with("group.streams.heartbeat.interval.ms", "500")
                .with("group.streams.min.session.timeout.ms", "10000")
                .with("group.streams.session.timeout.ms", "10000");
    }

    static void write(OttlaProcess node, Fixture fixture) {
        StreamsData data = new StreamsData(fixture);
        for (String program : List.of("StreamsUser", "StreamsShapes")) {
            Programs.compile(program, classPath(fixture.release()), data.classes());
        }
        JavaClients.createTopic(node.bootstrap(), "visits", 4, Map.of());
        JavaClients.createTopic(node.bootstrap(), "people", 2, Map.of());
        JavaClients.createTopic(node.bootstrap(), "clicks", 2, Map.of());
        data.assertCounts(node, RECORDS);
        if (data.isTransactional()) {
            data.click(node);
            assertThat(data.run("StreamsUser", node, 2 * RECORDS, true)).startsWith("keys " + 2 * RECORDS);
        }
        keepChangelogs(node);
    }

    /** Checks that the same classes count on with today's library, from the folder and not from the changelogs. */
    void assertWhole(OttlaProcess node) {
        if (isTransactional()) {
            // The crashed tasks restore what lies behind their checkpoints.
            click(node);
            assertThat(run("StreamsUser", node, 3 * RECORDS, false))
                    .startsWith("keys %1$d, windows %1$d, sessions %1$d,".formatted(3 * RECORDS))
                    .endsWith(", from the beginning 0");
        } else {
            assertCounts(node, 2 * RECORDS);
        }
    }

    /** The library of a version, with its dependencies. */
    static String classPath(Version version) {
        String library = version == Version.TODAY
                ? System.getProperty("ottla.streams.jar")
                : version.home().resolve("streams/target/classes").toString();
        Stream<String> dependencies = Plugins.files("kafka-streams", ".jar").stream()
                .filter(jar -> !jar.getFileName().toString().startsWith("kafka-streams"))
                .map(Path::toString);
        return Stream.concat(Stream.of(library), dependencies).collect(Collectors.joining(File.pathSeparator));
    }

    static List<String> streamsGroups(OttlaProcess node) {
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            return JavaClients.get(admin.listGroups(ListGroupsOptions.forStreamsGroups())
                            .all())
                    .stream()
                    .map(GroupListing::groupId)
                    .toList();
        }
    }

    private void assertCounts(OttlaProcess node, int total) {
        click(node);
        assertThat(run("StreamsUser", node, total, false))
                .isEqualTo("keys %1$d, windows %1$d, sessions %1$d, restored 0, from the beginning 0".formatted(total));
        if (fixture.release() == Version.V0_1_0) {
            produce(node, "visits", 4);
            assertThat(run("StreamsShapes", node, total, false))
                    .isEqualTo("counts [%d], processed from [visits]".formatted(total));
        }
    }

    private void click(OttlaProcess node) {
        produce(node, "clicks", 2);
    }

    /** All records have the fixture's time, so that the stored windows stay open. */
    private static void produce(OttlaProcess node, String topic, int partitions) {
        long timestamp = Fixture.WRITTEN_AT.toEpochMilli();
        try (Producer<String, String> producer = JavaClients.producer(node.bootstrap(), Map.of())) {
            IntStream.range(0, RECORDS)
                    .mapToObj(number -> producer.send(new ProducerRecord<>(
                            topic, number * partitions / RECORDS, timestamp, "key-" + number, "value-" + number)))
                    .toList()
                    .forEach(JavaClients::get);
        }
    }

    /** The changelogs of windows have a retention of their own. */
    private static void keepChangelogs(OttlaProcess node) {
        var forever = List.of(new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET));
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
            JavaClients.get(admin.listTopics().names()).stream()
                    .filter(topic -> topic.endsWith("-changelog"))
                    .forEach(topic -> changes.put(new ConfigResource(ConfigResource.Type.TOPIC, topic), forever));
            JavaClients.get(admin.incrementalAlterConfigs(changes).all());
        }
    }

    private boolean isTransactional() {
        return fixture.release().compareTo(Version.V0_3_0) >= 0;
    }

    private Path classes() {
        return fixture.folder().resolve("classes");
    }

    private String run(String program, OttlaProcess node, int total, boolean crash) {
        return Programs.run(
                classes() + File.pathSeparator + classPath(node.settings().version()),
                "-Dgroup.protocol=" + (fixture.release() == Version.V0_1_0 ? "classic" : "streams"),
                "-Dtransactional=" + isTransactional(),
                "-Dcrash=" + crash,
                program,
                node.bootstrap(),
                fixture.folder().resolve("state").toString(),
                String.valueOf(total));
    }
}
