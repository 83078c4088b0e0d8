package io.ottla.streamsnode.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.parts.Trouble;
import io.ottla.web.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApplicationTroublesTest {
    @Test
    void namesFailedInstancesAndSilentProcessesButNotStoppedOnes() {
        List<JsonNode> answers = List.of(
                instance("fine", "RUNNING", ""),
                instance("stopped", "NOT_RUNNING", "stopped on request"),
                instance("broken", "ERROR", "division by zero"),
                Answers.unreachable("process 7 cannot be reached").get(0));

        assertThat(new Applications(answers).troubles())
                .containsExactly(
                        new Trouble(Trouble.UNKNOWN, "stream applications", "process 7 cannot be reached"),
                        new Trouble(Trouble.APPLICATION, "broken", "division by zero"));
    }

    private static JsonNode instance(String application, String state, String reason) {
        return Json.object().put("application", application).put("state", state).put("reason", reason);
    }
}
