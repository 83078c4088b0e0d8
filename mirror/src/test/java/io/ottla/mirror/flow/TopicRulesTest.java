package io.ottla.mirror.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.connect.mirror.TopicFilter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicRulesTest {
    private final TopicRules rules = new TopicRules(MirrorFileTest.flow());

    @Test
    void copiesATopicUnlessItHasPassedTheTarget() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            String chain = random.ints(random.nextInt(5), 0, 3)
                    .mapToObj(n -> "bcd".charAt(n) + ".")
                    .collect(Collectors.joining());
            assertThat(rules.copies(chain + "t")).as(chain).isEqualTo(!chain.contains("b"));
        }
        assertThat(List.of("__consumer_offsets", "mm2-offsets.c.internal", "c.checkpoints.internal"))
                .noneMatch(rules::copies);
    }

    @Test
    void crossingIdentityFlowsDoNotLoop() {
        TopicRules identity = new TopicRules(MirrorFileTest.flow(
                "b->a.enabled=true",
                "b->a.topics=both",
                "replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy"));
        assertThat(identity.copies("both")).isFalse();
        assertThat(identity.copies("one")).isTrue();
    }

    @Test
    void noCopyActivatesConnectAtTheTarget() {
        TopicRules identity = new TopicRules(MirrorFileTest.flow(
                "replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy"));
        assertThat(identity.copies("_ottla-connect-configs-placement")).isFalse();
        assertThat(identity.copies("_ottla-connect-configs")).isTrue();
        assertThat(rules.copies("_ottla-connect-configs-placement")).isTrue();
    }

    @Test
    void changesOnlySettingsThatDifferAndAreNotExcluded() {
        assertThat(rules.changes(config("2"), config("1"), Map.of()))
                .extracting(change -> change.configEntry().name())
                .containsExactly("retention.ms");
        assertThat(rules.changes(config("2"), config("2"), Map.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "DEFAULT_CONFIG, 2592000000, DEFAULT_CONFIG, 604800000, SET 2592000000",
        "DEFAULT_CONFIG, 2592000000, DYNAMIC_TOPIC_CONFIG, 2592000000, ''",
        "STATIC_BROKER_CONFIG, 2592000000, DYNAMIC_TOPIC_CONFIG, 5000, SET 2592000000",
        "STATIC_BROKER_CONFIG, 2592000000, DYNAMIC_TOPIC_CONFIG, -1, ''",
        "DEFAULT_CONFIG, 604800000, DYNAMIC_TOPIC_CONFIG, 5000, DELETE 5000",
        "DEFAULT_CONFIG, 604800000, STATIC_BROKER_CONFIG, 5000, ''"
    })
    void aCopyKeepsItsRecordsAsLongAsTheSourcesBrokersSay(
            ConfigSource origin, String original, ConfigSource atTarget, String present, String change) {
        assertThat(rules
                        .changes(
                                retention(origin, original),
                                retention(atTarget, present),
                                Map.of("retention.ms", "5000"))
                        .stream()
                        .map(each -> each.opType() + " " + each.configEntry().value())
                        .collect(Collectors.joining()))
                .isEqualTo(change);
    }

    @Test
    void aShorterRetentionThatTheFlowHasNotCopiedStaysAndIsNamed() {
        Config source = retention(ConfigSource.STATIC_BROKER_CONFIG, "2592000000");
        Config copy = retention(ConfigSource.DYNAMIC_TOPIC_CONFIG, "5000");

        assertThat(rules.changes(source, copy, Map.of())).isEmpty();
        assertThat(rules.keptShorter(source, copy, Map.of())).containsExactly("retention.ms");
    }

    @ParameterizedTest
    @CsvSource({
        "cleanup.policy, delete, compact, SET delete",
        "cleanup.policy, compact, delete, SET compact",
        "delete.retention.ms, 86400000, 5000, DELETE 5000",
        "delete.retention.ms, 86400000, 7000, ''"
    })
    void aSettingOfATopicThatFallsBackToTheBrokersFileLeavesTheCopy(
            String name, String inFile, String present, String change) {
        Config source = setting(name, ConfigSource.STATIC_BROKER_CONFIG, inFile);
        Config copy = setting(name, ConfigSource.DYNAMIC_TOPIC_CONFIG, present);
        assertThat(rules.changes(source, copy, Map.of(name, "5000")).stream()
                        .map(each -> each.opType() + " " + each.configEntry().value())
                        .collect(Collectors.joining()))
                .isEqualTo(change);
    }

    private static Config retention(ConfigSource source, String value) {
        return setting("retention.ms", source, value);
    }

    private static Config setting(String name, ConfigSource source, String value) {
        return new Config(List.of(
                new ConfigEntry(name, value, source, false, false, List.of(), ConfigEntry.ConfigType.LONG, "")));
    }

    @Test
    void leavesOutSettingsThatKafka4Removed() {
        Config old = new Config(List.of(
                new ConfigEntry("retention.ms", "1"),
                new ConfigEntry("message.format.version", "0.10.2"),
                new ConfigEntry("message.downconversion.enable", "false")));
        assertThat(rules.wanted(old)).containsOnlyKeys("retention.ms");
    }

    @Test
    void aCopyHasItsSourcesPolicyWhereverThatIsSet() {
        Random random = new Random(1);
        for (int history = 0; history < 200; history++) {
            ConfigEntry ofBrokers = random.nextBoolean()
                    ? policy("delete", ConfigSource.DEFAULT_CONFIG)
                    : policy(anyPolicy(random), ConfigSource.STATIC_BROKER_CONFIG);
            ConfigEntry ofTarget = policy("delete", ConfigSource.DEFAULT_CONFIG);
            ConfigEntry copy = ofTarget;
            Map<String, String> copied = Map.of();
            for (int round = 0; round < 6; round++) {
                ConfigEntry original =
                        random.nextBoolean() ? ofBrokers : policy(anyPolicy(random), ConfigSource.DYNAMIC_TOPIC_CONFIG);
                Config source = new Config(List.of(original));
                // A restarted flow does not know what it has copied.
                Map<String, String> known = random.nextBoolean() ? copied : Map.of();
                for (AlterConfigOp change : rules.changes(source, new Config(List.of(copy)), known)) {
                    copy = change.opType() == AlterConfigOp.OpType.DELETE
                            ? ofTarget
                            : policy(change.configEntry().value(), ConfigSource.DYNAMIC_TOPIC_CONFIG);
                }
                copied = rules.wanted(source);

                assertThat(copy.value()).as("the copy of %s", original).isEqualTo(original.value());
            }
        }
    }

    private static String anyPolicy(Random random) {
        return List.of("delete", "compact", "compact,delete").get(random.nextInt(3));
    }

    private static ConfigEntry policy(String value, ConfigSource source) {
        return setting("cleanup.policy", source, value).get("cleanup.policy");
    }

    @Test
    void aclsNeverAllowWrites() {
        assertThat(rules.remoteAcl(acl("t", AclOperation.WRITE))).isEmpty();
        assertThat(rules.remoteAcl(acl("t", AclOperation.ALL))).contains(acl("a.t", AclOperation.READ));
    }

    @Test
    void aUsersFilterGetsTheSettingsOfItsFlow() {
        TopicRules filtered = new TopicRules(
                MirrorFileTest.flow("topic.filter.class=" + SuffixFilter.class.getName(), "a->b.suffix=-eu"));
        assertThat(filtered.copies("orders-eu")).isTrue();
        assertThat(filtered.copies("orders-us")).isFalse();
    }

    public static final class SuffixFilter implements TopicFilter {
        private String suffix = "";

        @Override
        public void configure(Map<String, ?> settings) {
            suffix = String.valueOf(settings.get("suffix"));
        }

        @Override
        public boolean shouldReplicateTopic(String name) {
            return name.endsWith(suffix);
        }
    }

    private static Config config(String value) {
        return new Config(
                List.of(new ConfigEntry("retention.ms", value), new ConfigEntry("min.insync.replicas", value)));
    }

    private static AclBinding acl(String topic, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry("User:u", "*", operation, AclPermissionType.ALLOW));
    }

    @Test
    void copiesAContractOnlyWhenAsked() {
        Config source = new Config(List.of(new ConfigEntry(
                "confluent.value.schema.validation",
                "true",
                ConfigSource.DYNAMIC_TOPIC_CONFIG,
                false,
                false,
                List.of(),
                ConfigEntry.ConfigType.BOOLEAN,
                "")));
        assertThat(rules.wanted(source)).isEmpty();
        assertThat(new TopicRules(MirrorFileTest.flow("ottla.contracts.enabled=true")).wanted(source))
                .containsOnlyKeys("confluent.value.schema.validation");
    }
}
