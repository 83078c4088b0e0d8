package io.ottla.mirror.link.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.junit.jupiter.api.Test;

class TopicSettingsTest {
    private static final Config OF_REDPANDA = config(Map.of(
            "cleanup.policy", "compact",
            "delete.retention.ms", "-1",
            "retention.ms", "-1",
            "segment.ms", "-1",
            "min.cleanable.dirty.ratio", "-1",
            "redpanda.remote.write", "true",
            "remote.storage.enable", "true"));

    @Test
    void aNewMirrorOfRedpandaKeepsItsTombstones() {
        assertThat(TopicSettings.initial(OF_REDPANDA, List.of()))
                .isEqualTo(Map.of(
                        "cleanup.policy", "compact", "delete.retention.ms", "31536000000000", "retention.ms", "-1"));
    }

    @Test
    void settingsThatAreOffOrConcernTieringAreNotCopiedAsTheyAre() {
        Config mirror = config(Map.of(
                "delete.retention.ms", "31536000000000",
                "segment.ms", "1000",
                "min.cleanable.dirty.ratio", "0.1",
                "remote.storage.enable", "false"));
        assertThat(TopicSettings.changes(OF_REDPANDA, mirror, List.of()))
                .map(change -> change.opType() + " " + change.configEntry().name() + "="
                        + change.configEntry().value())
                .containsExactlyInAnyOrder("SET segment.ms=31536000000000", "DELETE min.cleanable.dirty.ratio=0.1");
    }

    @Test
    void tieringIsSwitchedOnAndNeverOff() {
        Config tiered = config(Map.of(
                "remote.storage.enable", "true", "local.retention.ms", "5", "remote.log.delete.on.disable", "true"));
        Config plain = config(Map.of(
                "remote.storage.enable", "false", "local.retention.ms", "-2", "remote.log.delete.on.disable", "false"));

        assertThat(TopicSettings.tiering(tiered, plain, List.of()))
                .map(change ->
                        change.configEntry().name() + "=" + change.configEntry().value())
                .containsExactlyInAnyOrder("remote.storage.enable=true", "local.retention.ms=5");
        assertThat(TopicSettings.tiering(plain, tiered, List.of())).isEmpty();
        assertThat(TopicSettings.tiering(tiered, plain, List.of("remote.storage.enable")))
                .isEmpty();
        assertThat(TopicSettings.tiering(OF_REDPANDA, plain, List.of())).isEmpty();
    }

    @Test
    void onlyAHigherMinimumInSyncIsCopied() {
        Config mirror = config(Map.of("min.insync.replicas", "2"));
        Config stricter = config(Map.of("min.insync.replicas", "3"));

        assertThat(TopicSettings.changes(stricter, mirror, List.of()))
                .map(change -> change.opType() + " " + change.configEntry().value())
                .containsExactly("SET 3");
        assertThat(TopicSettings.changes(config(Map.of("min.insync.replicas", "1")), mirror, List.of()))
                .isEmpty();
        assertThat(TopicSettings.changes(stricter, mirror, List.of("min.insync.replicas")))
                .isEmpty();
    }

    private static Config config(Map<String, String> values) {
        return new Config(values.entrySet().stream()
                .map(entry -> new ConfigEntry(
                        entry.getKey(),
                        entry.getValue(),
                        ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG,
                        false,
                        false,
                        List.of(),
                        ConfigEntry.ConfigType.STRING,
                        ""))
                .toList());
    }
}
