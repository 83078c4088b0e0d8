package io.ottla.server.cli.mirror;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.parts.MirrorState;
import io.ottla.server.cli.output.JsonOutput;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** The promotes that a command has begun. It updates their results as they end. */
final class PendingPromotes {
    private static final Duration POLL = Duration.ofMillis(500);

    private final LinkOptions.Change link;
    private final Map<String, ObjectNode> pending = new HashMap<>();

    PendingPromotes(LinkOptions.Change link, JsonNode results) {
        this.link = link;
        for (JsonNode one : results) {
            if (one instanceof ObjectNode accepted && !one.hasNonNull("error_code")) {
                pending.put(one.path("mirror_topic_name").asText(), accepted);
            }
        }
    }

    /** Waits until all topics are writable or the time is over. */
    void await(Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!pending.isEmpty() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL.toNanos());
            for (JsonNode mirror :
                    link.api.get(LinkOptions.path(link.name) + "/mirrors").path("data")) {
                String topic = mirror.path("mirror_topic_name").asText();
                String state = mirror.path("state").asText();
                ObjectNode one = pending.get(topic);
                if (one != null && MirrorState.of(state) == MirrorState.WRITABLE) {
                    one.put("message", LinkTables.promoted(mirror, one));
                    pending.remove(topic);
                } else if (one != null) {
                    one.put(
                            "message",
                            ("still " + state + " " + mirror.path("reason").asText()).strip());
                }
            }
        }
    }

    /** Marks the promotes that have not ended as failed. They go on, unless they are cancelled. */
    void giveUp(boolean cancel) {
        Map<String, String> fates = new HashMap<>();
        if (cancel && !pending.isEmpty()) {
            String body = JsonOutput.text(Map.of("mirror_topic_names", pending.keySet()));
            for (JsonNode resumed :
                    link.send("POST", "/mirrors:resume", "", body).path("data")) {
                fates.put(
                        resumed.path("mirror_topic_name").asText(),
                        resumed.hasNonNull("error_code")
                                ? "the promote could not be cancelled: "
                                        + resumed.path("message").asText()
                                : "the promote is cancelled, and the link makes a read-only source writable again");
            }
        }
        pending.forEach((topic, one) -> {
            String message = one.path("message").asText() + "; "
                    + fates.getOrDefault(topic, "the promote continues until resume cancels it");
            one.put("message", message).put("error_code", 408).put("error_message", message);
        });
    }
}
