package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.ApacheKafka;
import io.ottla.multinode.kafka.OldKafka;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The files of an Apache Kafka cluster give an Ottla cluster the same topics, rights and quotas. */
@Tag("system")
@Tag("part:cli")
class ExportFromKafkaIT {
    private static final String FILES = """
            users:
              billing:
                password: ${env:USER_BILLING_PASSWORD}
            acls:
              - user: billing
                topic: shop.
                prefixed: true
                role: consumer
            quotas:
              - user: billing
                consumer_byte_rate: 10MiB
            topics:
              shop.orders:
                partitions: 3
                settings:
                  cleanup.policy: compact
                  retention.ms: 30d
            groups:
              mailers:
                settings:
                  share.record.lock.duration.ms: 45s
            """;
    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String ANONYMOUS = "User:ANONYMOUS";

    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.with(
            settings -> settings.with("authorizer.class.name", AUTHORIZER).with("super.users", ANONYMOUS));

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void anExportOfApacheKafkaFillsAnOttlaCluster(@TempDir Path folder) {
        String kafka = ApacheKafka.start(peers, "kafka-export", settings -> {
            Map<String, String> all = new HashMap<>(settings);
            all.putAll(Map.of("authorizer.class.name", AUTHORIZER, "super.users", ANONYMOUS));
            return all;
        });
        apply(kafka, Folders.write(folder.resolve("kafka.yaml"), FILES));

        String export = Ottla.at(kafka, "export").output();

        assertThat(export).endsWith(FILES);
        apply(NODE.bootstrap(), Folders.write(folder.resolve("export.yaml"), export));
        assertThat(Ottla.at(NODE.bootstrap(), "export", "--url", NODE.httpUrl()).output())
                .isEqualTo(export);
    }

    @Test
    @Tag("long")
    void anOldKafkaIsExportedAsFarAsItCanTell(@TempDir Path folder) {
        String kafka = OldKafka.start(peers, "2.8.2").bootstrap();
        String topics = FILES.substring(FILES.indexOf("topics:"), FILES.indexOf("groups:"));
        apply(kafka, Folders.write(folder.resolve("kafka.yaml"), topics));

        assertThat(Ottla.at(kafka, "export").output()).isEqualTo(topics);
    }

    private static void apply(String brokers, Path file) {
        Ottla.at(brokers, "apply", file.toString(), "--execute")
                .environment("USER_BILLING_PASSWORD", "a-password")
                .output();
    }
}
