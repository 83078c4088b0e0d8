package io.ottla.actors.config.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.ottla.actors.config.KafkaTables;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

class CatalogueTest {
    /** Kafka demands a value for the first three; Ottla can do without. With the last, healing copies only the local tail. */
    private static final Set<String> WITH_OWN_DEFAULT =
            Set.of("node.id", "process.roles", "controller.listener.names", "follower.fetch.last.tiered.offset.enable");

    @Test
    void knowsEveryBrokerSettingAsKafkaDoes() {
        for (String[] row : KafkaTables.rows("kafka-broker-settings.tsv")) {
            Setting setting = assertSame(Catalogue.BROKER, row);
            assertThat(setting.updateMode().label()).as(row[0]).isEqualTo(row[5]);
        }
    }

    @Test
    void knowsEveryTopicSettingAsKafkaDoes() {
        KafkaTables.rows("kafka-topic-settings.tsv").forEach(row -> assertSame(Catalogue.TOPIC, row));
    }

    @Test
    void knowsEveryGroupSettingAsKafkaDoes() {
        KafkaTables.rows("kafka-group-settings.tsv").forEach(row -> assertSame(Catalogue.GROUP, row));
    }

    @Test
    void theManualNamesEachDefaultThatIsSaferThanKafkas() {
        assertThat(Path.of("../docs/compatibility.md")).content().contains(KafkaTables.SAFER_DEFAULTS.keySet());
    }

    @Test
    void addsOnlySettingsOfItsOwnAndTheDynamicOnesOfKafka() {
        List<String> kafkas = Stream.of("kafka-broker-settings.tsv", "kafka-topic-settings.tsv")
                .flatMap(table -> KafkaTables.rows(table).stream())
                .map(row -> row[0])
                .toList();

        assertThat(Stream.concat(Catalogue.BROKER.all().stream(), Catalogue.TOPIC.all().stream())
                        .filter(setting -> !kafkas.contains(setting.name()) && !setting.dynamicOnly()))
                .extracting(Setting::name)
                .containsExactlyInAnyOrder(
                        "ottla.advertised.host",
                        "ottla.backup.enable",
                        "ottla.backup.encrypt.topics",
                        "ottla.backup.exclude",
                        "ottla.backup.former.keys",
                        "ottla.backup.interval.ms",
                        "ottla.backup.key",
                        "ottla.backup.retention.ms",
                        "ottla.log.check.bytes.per.second",
                        "ottla.log.check.interval.ms",
                        "ottla.balance.bytes.per.second",
                        "ottla.balance.cooldown.ms",
                        "ottla.balance.disk.high.percent",
                        "ottla.balance.disk.low.percent",
                        "ottla.balance.exclude.topics",
                        "ottla.balance.mode",
                        "ottla.balance.moves.per.broker",
                        "ottla.balance.settle.ms",
                        "allow.everyone.if.no.acl.found",
                        "super.users",
                        "ottla.ssl.engine",
                        "ottla.ssl.expiry.warning.days",
                        "ottla.threads.follow.cores",
                        "ottla.authentication.timeout.ms",
                        "ottla.authentication.max.pending",
                        "ottla.sasl.disconnect.removed.users",
                        "ottla.sasl.oauthbearer.allowed.token.urls",
                        "ottla.sasl.oauthbearer.required.scopes",
                        "ottla.token.user.claim",
                        "ottla.token.user.prefix",
                        "ottla.token.groups.claim",
                        "ottla.token.groups.optional",
                        "ottla.jmx.beans",
                        "ottla.log.dir",
                        "ottla.log.file.bytes",
                        "ottla.log.format",
                        "ottla.metrics.max.group.offsets",
                        "ottla.metrics.max.partitions",
                        "ottla.metrics.max.topics",
                        "ottla.shutdown.drain.ms",
                        "ottla.tier.cache.bytes",
                        "ottla.tier.cache.dir",
                        "ottla.tier.disk.percent",
                        "ottla.tier.request.timeout.ms",
                        "ottla.tier.roll.ms",
                        "ottla.tier.roll.ms",
                        "ottla.tier.s3.access.key",
                        "ottla.tier.s3.ca.file",
                        "ottla.tier.s3.credentials",
                        "ottla.tier.s3.endpoint",
                        "ottla.tier.s3.path.style",
                        "ottla.tier.s3.region",
                        "ottla.tier.s3.secret.key",
                        "ottla.tier.s3.sse",
                        "ottla.tier.s3.sse.kms.key.id",
                        "ottla.tier.s3.storage.class",
                        "ottla.tier.state.interval.ms",
                        "ottla.tier.url",
                        "ottla.topic.rules.exempt",
                        "ottla.topic.rules.names",
                        "ottla.topic.rules.partitions.max",
                        "ottla.topic.rules.partitions.min",
                        "ottla.topic.rules.replicas.max",
                        "ottla.topic.rules.replicas.min",
                        "ottla.topic.rules.retention.bytes.max",
                        "ottla.topic.rules.retention.bytes.min",
                        "ottla.topic.rules.retention.ms.max",
                        "ottla.topic.rules.retention.ms.min",
                        "ottla.akka.listener",
                        "ottla.cluster.bootstrap-expect",
                        "ottla.cluster.colour",
                        "ottla.cluster.join",
                        "ottla.cluster.name",
                        "ottla.internal.port",
                        "ottla.insecure.accepted",
                        "ottla.cluster.key.file",
                        "ottla.ssl.hosts",
                        "ottla.cluster.certificates",
                        "ottla.compaction.versions",
                        "ottla.dead.letters.of",
                        "ottla.group.share.auto.offset.reset",
                        "ottla.group.share.backoff.ms",
                        "ottla.group.share.dead.letters.enable",
                        "ottla.group.share.isolation.level",
                        "ottla.retention.by",
                        "ottla.retention.by",
                        "ottla.replication.path",
                        "ottla.replication.path",
                        "ottla.leader.rack",
                        "confluent.key.schema.validation",
                        "confluent.value.schema.validation",
                        "confluent.key.subject.name.strategy",
                        "confluent.value.subject.name.strategy",
                        "ottla.schema.validation.content",
                        "ottla.schema.validation.json.subject",
                        "ottla.schema.validation.mode",
                        "ottla.schema.validation.formats",
                        "ottla.schema.validation.versions",
                        "ottla.election.wait.ms",
                        "ottla.metadata.voters",
                        "ottla.silence.ms",
                        "ottla.move.bytes.per.second",
                        "ottla.replaced.log.dirs",
                        "ottla.self.heal.after.ms",
                        "ottla.unclaimed.logs.retention.ms");
    }

    @Test
    void documentsEverySetting() {
        assertThat(all())
                .allSatisfy(setting -> assertThat(setting.documentation())
                        .as(setting.name())
                        .hasSizeGreaterThan(15)
                        .doesNotStartWith("@"));
    }

    @Test
    void givesAReasonWhereASettingHasNoEffect() {
        assertThat(all())
                .allSatisfy(setting -> assertThat(setting.effect().reason().isEmpty())
                        .as(setting.name())
                        .isEqualTo(setting.effect().isEffective()));
    }

    @Test
    void acceptsItsOwnDefaults() {
        for (Setting setting : all().toList()) {
            setting.defaultText()
                    .ifPresent(text -> assertThatCode(() -> setting.parse(text))
                            .as(setting.name())
                            .doesNotThrowAnyException());
        }
    }

    private static Stream<Setting> all() {
        return Stream.of(Catalogue.BROKER, Catalogue.TOPIC, Catalogue.GROUP, Catalogue.CLIENT_METRICS)
                .flatMap(catalogue -> catalogue.all().stream());
    }

    private static Setting assertSame(Catalogue catalogue, String[] row) {
        Setting setting = catalogue.get(row[0]);
        assertThat(setting.type()).as(row[0]).hasToString(row[1]);
        if (!WITH_OWN_DEFAULT.contains(row[0])) {
            assertThat(setting.defaultText().orElse("null"))
                    .as(row[0])
                    .isEqualTo(KafkaTables.SAFER_DEFAULTS.getOrDefault(row[0], row[2]));
        }
        assertThat(setting.importance()).as(row[0]).hasToString(row[3]);
        assertThat(setting.internal()).as(row[0]).isEqualTo(Boolean.parseBoolean(row[4]));
        if (setting.constraint().validator() instanceof ConfigDef.Range range
                && !row[0].endsWith("compression.codec")) {
            assertThat(range).as(row[0]).hasToString(row[6]);
        }
        return setting;
    }
}
