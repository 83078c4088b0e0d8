package io.ottla.protocol.api.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.api.GroupNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamsGroupHandlersTest {
    @TempDir
    Path folder;

    private GroupNode node;

    @BeforeEach
    void start() {
        node = new GroupNode(folder, Map.of("group.streams.initial.rebalance.delay.ms", "0"));
        node.publish(new MetadataEvent.ClusterLevelRaised(5));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMemberJoinsIsDescribedAndLeavesInEveryVersion(int version) {
        var joined = beat(
                version,
                joining(reading("orders"))
                        .setUserEndpoint(new Endpoint().setHost("host").setPort(60_000)));

        assertThat(joined.memberEpoch()).isEqualTo(2);
        assertThat(joined.activeTasks())
                .singleElement()
                .satisfies(ids -> assertThat(ids.partitions()).containsExactly(0, 1));
        assertThat(joined.acceptableRecoveryLag()).isEqualTo(version == 0 ? -1 : 10_000);
        assertThat(joined.partitionsByUserEndpoint().get(0).userEndpoint().port())
                .isEqualTo(60_000);
        DescribedGroup group = describe(version);
        assertThat(group.groupState()).isEqualTo("Stable");
        assertThat(group.assignorName()).isEqualTo(version == 0 ? null : "sticky");
        assertThat(group.topology().subtopologies().get(0).sourceTopics()).containsExactly("orders");
        var leaving = new StreamsGroupHeartbeatRequestData()
                .setGroupId("group")
                .setMemberId("member")
                .setMemberEpoch(-1);
        assertThat(beat(version, leaving).memberEpoch()).isEqualTo(-1);
        assertThat(describe(version).groupState()).isEqualTo("Empty");
    }

    @Test
    void needsRightsOnTheGroupAndOnEveryTopic() {
        assertThat(error(joining(reading("orders")))).isEqualTo(Errors.NONE);

        node.deny(Operation.DESCRIBE, Resource.topic("orders"));
        assertThat(error(joining(reading("orders")))).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(describe(1).errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(describe(1).topology()).isNull();

        node.deny(Operation.READ, Resource.group("group"));
        assertThat(error(joining(reading("orders")))).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        node.deny(Operation.DESCRIBE, Resource.group("group"));
        assertThat(describe(1).errorCode()).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED.code());
    }

    @Test
    void tellsWhyInternalTopicsCannotBeCreated() {
        node.deny(Operation.CREATE, Resource.CLUSTER);
        node.deny(Operation.CREATE, Resource.topic("forbidden"));
        var wrong = List.of(new KeyValue().setKey("retention.ms").setValue("long"));

        var joined = beat(
                1,
                joining(reading("orders")
                        .setStateChangelogTopics(List.of(
                                new TopicInfo().setName("forbidden"),
                                new TopicInfo().setName("wrong").setTopicConfigs(wrong)))));

        assertThat(joined.activeTasks()).isEmpty();
        assertThat(joined.status().get(0).statusDetail())
                .contains("forbidden (the caller lacks the right CREATE)", "wrong (", "retention.ms");
    }

    @Test
    void warnsWithTheCauseUntilTheGroupIsReady() {
        node.deny(Operation.CREATE, Resource.CLUSTER);
        node.deny(Operation.CREATE, Resource.topic("forbidden"));

        beat(1, joining(reading("absent")));
        assertThat(warningsInTenSeconds()).containsExactly("group: Source topics are missing: absent");

        beat(1, joining(reading("orders").setStateChangelogTopics(List.of(new TopicInfo().setName("forbidden")))));
        assertThat(warningsInTenSeconds())
                .singleElement()
                .asString()
                .contains("forbidden (the caller lacks the right CREATE)");

        beat(1, joining(reading("orders")));
        assertThat(warningsInTenSeconds()).isEmpty();
    }

    private List<String> warningsInTenSeconds() {
        List<String> found = new ArrayList<>();
        node.broker()
                .groups()
                .unready()
                .look(Uptime.ms() + 10_000, one -> found.add(one.subject() + ": " + one.reason()));
        return found;
    }

    @Test
    void refusesTopicsThatNoApplicationMayUseAndHalfAListOfTasks() {
        for (String name : List.of("__consumer_offsets", "a b", "n".repeat(32_760))) {
            assertThat(error(joining(reading(name)))).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY);
        }
        assertThat(error(joining(reading("orders")).setWarmupTasks(null))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(joining(reading("orders").setSourceTopicRegex(List.of("o.*")))))
                .isEqualTo(Errors.INVALID_REQUEST);
    }

    @Test
    void takesNoDescriptionOfProcessorsAndNoMemberWhereTheFeatureIsOff() {
        var description = new StreamsGroupTopologyDescriptionUpdateRequestData().setGroupId("group");
        assertThat(node.ask(new StreamsTopologyDescriptionHandler(node.broker()), 0, description)
                        .errorCode())
                .isEqualTo(Errors.UNSUPPORTED_VERSION.code());

        node.publish(new MetadataEvent.FeatureChanged("streams.version", 0));

        assertThat(beat(1, joining(reading("orders"))).errorMessage())
                .isEqualTo("Streams groups need streams.version=1.");
    }

    private static Subtopology reading(String topic) {
        return new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(topic));
    }

    private static StreamsGroupHeartbeatRequestData joining(Subtopology part) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId("group")
                .setMemberId("member")
                .setRebalanceTimeoutMs(60_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(part)));
    }

    private Errors error(StreamsGroupHeartbeatRequestData request) {
        return Errors.forCode(beat(1, request).errorCode());
    }

    private StreamsGroupHeartbeatResponseData beat(int version, StreamsGroupHeartbeatRequestData request) {
        return node.ask(new StreamsGroupHeartbeatHandler(node.broker()), version, request);
    }

    private DescribedGroup describe(int version) {
        var request = new StreamsGroupDescribeRequestData().setGroupIds(List.of("group"));
        return node.ask(new StreamsGroupDescribeHandler(node.broker()), version, request)
                .groups()
                .get(0);
    }
}
