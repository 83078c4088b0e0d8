package io.ottla.mirror.flow;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.flow.settings.MirrorFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirrorFileTest {
    static FlowSettings flow(String... lines) {
        Map<String, String> file = new HashMap<>(Map.of(
                "clusters",
                "a, b",
                "a.bootstrap.servers",
                "a:1",
                "b.bootstrap.servers",
                "b:1",
                "a->b.enabled",
                "true"));
        for (String line : lines) {
            String[] words = line.split("=", 2);
            file.put(words[0], words[1]);
        }
        return MirrorFile.flows(MirrorFile.resolve(file), List.of("b")).get(0);
    }

    @Test
    void specificSettingsWinAndCredentialsStayWithTheirCluster() {
        FlowSettings flow = flow(
                "tasks.max=2",
                "a->b.tasks.max=3",
                "a.sasl.jaas.config=secret",
                "a.consumer.x=1",
                "a->b.source.consumer.x=2");
        assertThat(flow.number("tasks.max", 1)).isEqualTo(3);
        assertThat(flow.client("a", "consumer")).containsEntry("x", "2").containsKey("sasl.jaas.config");
        assertThat(flow.client("b", "consumer")).containsOnlyKeys("bootstrap.servers");
    }

    @Test
    void aClusterNamedSourceKeepsItsSettingsInTheOppositeFlow() {
        FlowSettings back =
                new FlowSettings("target", "source", Map.of("source.bootstrap.servers", "a:1", "source.admin.x", "1"));
        assertThat(back.client("target", "admin")).isEmpty();
        assertThat(back.client("source", "admin")).containsKey("x");
    }

    @Test
    void readsAFileFromWindows(@TempDir Path folder) throws IOException {
        String text = "clusters = east, west\r\ntopics = gr\u00fc\u00dfe\r\n";
        for (byte[] bytes :
                List.of(("\ufeff" + text).getBytes(UTF_8), text.getBytes(UTF_16), text.getBytes(ISO_8859_1))) {
            assertThat(MirrorFile.read(Files.write(folder.resolve("mm2.properties"), bytes)))
                    .isEqualTo(Map.of("clusters", "east, west", "topics", "gr\u00fc\u00dfe"));
        }
    }

    @Test
    void takesTheOldNamesOfExcludeLists() {
        FlowSettings flow =
                flow("topics.blacklist=secret", "a->b.groups.blacklist=g", "config.properties.blacklist=retention.ms");
        TopicRules rules = new TopicRules(flow);
        assertThat(flow.unknownNames()).isEmpty();
        assertThat(rules.copies("secret")).isFalse();
        assertThat(rules.groups.shouldReplicateGroup("g")).isFalse();
        assertThat(rules.wanted(new Config(List.of(new ConfigEntry("retention.ms", "1")))))
                .isEmpty();
    }

    @Test
    void leavesOutTieringAndLinkOffsetsAndTranslatesRedpandasValues() {
        TopicRules rules = new TopicRules(flow());
        Config source = new Config(List.of(
                new ConfigEntry("remote.storage.enable", "true"),
                new ConfigEntry("local.retention.ms", "1"),
                new ConfigEntry("min.cleanable.dirty.ratio", "-1"),
                new ConfigEntry("delete.retention.ms", "-1")));
        assertThat(rules.wanted(source)).isEqualTo(Map.of("delete.retention.ms", "31536000000000"));
        assertThat(rules.copies("_ottla_link_offsets")).isFalse();
    }

    @Test
    void aliasesNameTopicsAndProgressButNotTheWorkersGroupAndTopic() {
        FlowSettings flow = flow("source.cluster.alias=x", "a->b.target.cluster.alias=y");
        TopicRules rules = new TopicRules(flow);
        assertThat(List.of(
                        rules.remote("t"),
                        rules.syncTopic(),
                        rules.checkpointTopic(),
                        flow.connectGroup(),
                        flow.progressTopic()))
                .containsExactly(
                        "x.t",
                        "mm2-offset-syncs.y.internal",
                        "x.checkpoints.internal",
                        "a-mm2",
                        "mm2-offsets.a.internal");
        assertThat(rules.progressKey(new TopicPartition("t", 0))).contains("\"cluster\":\"x\"");
        assertThat(rules.copies("y.t")).isFalse();
    }

    @Test
    void namesTheWrongSetting() {
        for (String line : List.of(
                "clusters=a",
                "a->c.enabled=true",
                "tasks.max=0",
                "replication.factor=two",
                "b.bootstrap.servers=b",
                "sync.group.offsets.enabled=yes",
                "topics=*",
                "topic.filter.class=Missing",
                "offset-syncs.topic.location=here")) {
            assertThatThrownBy(() -> new TopicRules(flow(line)).close())
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining(line.split("=")[0]);
        }
        assertThat(flow("a->b.topcs=x").unknownNames()).containsExactly("topcs");
    }
}
