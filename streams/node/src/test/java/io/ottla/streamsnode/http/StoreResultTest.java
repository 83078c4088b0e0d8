package io.ottla.streamsnode.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.streamsnode.wire.StoreQuery;
import io.ottla.web.Json;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Rights;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.Test;

class StoreResultTest {
    /** An instance that has one of two partitions, with one entry whose value is its position. */
    private static JsonNode answer(int partition, boolean active, int position, String key) {
        ObjectNode answer = Json.object().put("partitions", 2);
        answer.putArray("topics").add("changelog");
        ObjectNode copy = answer.putArray("copies").addObject();
        copy.put("partition", partition).put("active", active).put("position", position);
        copy.putArray("entries").addObject().put("order", key).put("value", position);
        return answer;
    }

    private static JsonNode merge(Map<String, String> parameters, JsonNode... answers) {
        StoreQuery query = StoreQuery.parse(parameters);
        return new StoreResult(List.of(answers), query.allowStale()).json(query);
    }

    @Test
    void activeCopiesWinAndAreMergedInKeyOrder() {
        JsonNode result = merge(Map.of(), answer(0, false, 9, "b"), answer(0, true, 1, "b"), answer(1, true, 2, "a"));
        assertThat(result.findValuesAsText("value")).containsExactly("2", "1");
        assertThat(result.path("stale").asBoolean()).isFalse();
    }

    @Test
    void theMostAdvancedStandbyAnswersUnlessRefused() {
        JsonNode[] standbys = {answer(0, false, 3, "a"), answer(0, false, 7, "a")};
        JsonNode result = merge(Map.of("key", "a"), standbys);
        assertThat(result.findValuesAsText("value")).containsExactly("7");
        assertThat(result.path("stale").asBoolean()).isTrue();
        assertThatThrownBy(() -> merge(Map.of("key", "a", "stale", "false"), standbys))
                .hasMessageContaining("[0, 1]");
    }

    @Test
    void aKeyFoundInAnActiveCopyEndsTheWait() {
        StoreQuery key = StoreQuery.parse(Map.of("key", "a"));
        assertThat(StoreResult.isFinal(List.of(answer(0, true, 1, "a")), key)).isTrue();
        assertThat(StoreResult.isFinal(List.of(answer(0, false, 1, "a")), key)).isFalse();
        assertThat(StoreResult.isFinal(List.of(answer(0, true, 1, "a")), StoreQuery.parse(Map.of())))
                .isFalse();
    }

    @Test
    void aRangeNeedsEveryPartition() {
        assertThatThrownBy(() -> merge(Map.of(), answer(0, true, 1, "a"))).hasMessageContaining("Partitions [1]");
    }

    @Test
    void resultsAndFailuresNameWhoDidNotAnswer() {
        JsonNode down = Answers.unreachable("node 2 is down").get(0);
        assertThat(Json.text(merge(Map.of("key", "a"), answer(0, false, 1, "a"), down)))
                .contains("\"unreachable\":[\"node 2 is down\"]");
        assertThatThrownBy(() -> merge(Map.of(), answer(0, true, 1, "a"), down))
                .hasMessageContaining("Partitions [1] of the store are out of reach (node 2 is down)");
    }

    @Test
    void readingNeedsPermissionForTheChangelog() {
        Set<AclResource> readable = new HashSet<>(Set.of(AclResource.topic("changelog")));
        Rights rights = new Rights(
                (caller, operation, resource, audited) -> operation == AclOperation.READ && readable.contains(resource),
                "User:ann",
                InetAddress.getLoopbackAddress(),
                "");
        List<JsonNode> answers = List.of(answer(0, true, 1, "a"));
        StoreAccess access = StoreAccess.require(rights, answers);
        access.requireStill();
        readable.clear();
        assertThatThrownBy(access::requireStill).hasMessageContaining("READ on topic changelog");
        assertThatThrownBy(() -> StoreAccess.require(rights, answers)).hasMessageContaining("READ on topic changelog");
        ((ObjectNode) answers.get(0)).remove("topics");
        assertThatThrownBy(() -> StoreAccess.require(rights, answers)).hasMessageContaining("not known yet");
    }
}
