package io.ottla.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.console.monitor.ConsoleJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescriptionStatus;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

class StreamsTopologyTest {
    @Test
    void listsTheTopicsAndTheHoldersOfEachSubtopology() throws Exception {
        var four = new StreamsGroupSubtopologyDescription.TopicInfo(4, 3, Map.of());
        var parts = List.of(
                new StreamsGroupSubtopologyDescription(
                        "10", List.of(), List.of(), Map.of("app-log", four), Map.of("app-keys", four)),
                new StreamsGroupSubtopologyDescription("2", List.of("lines"), List.of("app-keys"), Map.of(), Map.of()));
        var tasks = new StreamsGroupMemberAssignment(
                List.of(new StreamsGroupMemberAssignment.TaskIds("10", List.of(3, 1))),
                List.of(new StreamsGroupMemberAssignment.TaskIds("10", List.of(0))),
                List.of());
        var member = new StreamsGroupMemberDescription(
                "m",
                2,
                Optional.empty(),
                Optional.empty(),
                "c",
                "/h",
                0,
                "p",
                Optional.empty(),
                Map.of(),
                List.of(),
                List.of(),
                tasks,
                tasks,
                false);
        var group = new StreamsGroupDescription(
                "app",
                2,
                2,
                0,
                parts,
                List.of(member),
                GroupState.STABLE,
                Node.noNode(),
                Set.of(),
                Optional.empty(),
                StreamsGroupTopologyDescriptionStatus.NOT_REQUESTED,
                Optional.empty());

        JsonNode json = ConsoleJson.MAPPER.valueToTree(StreamsTopology.of(group));

        assertThat(json).isEqualTo(ConsoleJson.MAPPER.readTree("""
                {"group": "app", "subtopologies": [
                  {"id": "2", "sources": ["lines"], "repartition_sources": [], "repartition_sinks": ["app-keys"],
                   "changelogs": [], "members": []},
                  {"id": "10", "sources": [], "repartition_sources": [{"name": "app-keys", "partitions": 4}],
                   "repartition_sinks": [], "changelogs": [{"name": "app-log", "partitions": 4}],
                   "members": [{"id": "m", "client": "c", "host": "h", "active": [1, 3], "standby": [0], "warmup": []}]}]}
                """));
    }
}
