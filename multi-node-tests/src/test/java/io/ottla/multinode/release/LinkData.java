package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeAddresses;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Place;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;

/** A link with one mirrored topic, from the cluster at {@code source}. */
record LinkData(String source) {
    private static final String TOPIC = "mirrored";

    /** A fixture's link keeps this address, at which no test's node listens. */
    private static final Place FIRST_SOURCE =
            new Place(new NodeAddresses("127.0.0.99:21901", "127.0.0.99:21902"), List.of());

    /** The node whose data a fixture keeps as the source of its link. */
    static NodeSettings sourceOf(Fixture fixture) {
        return fixture.node(NodeSettings.named("release-source"))
                .withData(fixture.folder().resolve("source"));
    }

    /** Starts the source while a fixture is written. */
    static OttlaProcess startFirstSource(Fixture fixture) {
        return fixture.startRelease(sourceOf(fixture).at(FIRST_SOURCE));
    }

    /** Tells a fixture's link the address that its source has now. */
    static LinkData follow(OttlaProcess node, OttlaProcess source) {
        source.awaitReady();
        Scripts.overHttp(node, "mirror", "link", "alter", "east", "--set", "bootstrap.servers=" + source.bootstrap());
        return new LinkData(source.bootstrap());
    }

    static LinkData write(OttlaProcess node, String source) {
        JavaClients.createTopic(source, TOPIC, 1, Map.of());
        Scripts.overHttp(node, "mirror", "link", "create", "east", "--source", source, "--topics", TOPIC);
        LinkData data = new LinkData(source);
        data.assertCopies(node);
        return data;
    }

    /** Checks that the link goes on at the same offsets, and that its topic can be promoted. */
    void assertWhole(OttlaProcess node) {
        assertCopies(node);
        assertThat(Scripts.overHttp(node, "mirror", "link", "promote", "east", "--all"))
                .contains(TOPIC + ": writable");
        JavaClients.produce(node.bootstrap(), TOPIC, 0, 1);
    }

    private void assertCopies(OttlaProcess node) {
        JavaClients.produce(source, TOPIC, 0, 1_000);
        List<String> originals = records(source);
        await().ignoreExceptionsInstanceOf(KafkaException.class)
                .untilAsserted(() -> assertThat(records(node.bootstrap())).isEqualTo(originals));
    }

    private static List<String> records(String bootstrap) {
        return JavaClients.readAll(bootstrap, TOPIC).stream()
                .map(record -> record.offset() + " " + record.timestamp() + " " + record.value())
                .toList();
    }
}
