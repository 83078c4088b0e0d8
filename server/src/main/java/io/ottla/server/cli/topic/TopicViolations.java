package io.ottla.server.cli.topic;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.JsonService;
import io.ottla.server.cli.output.Table;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;

/** What the brokers have found wrong with a topic's records. Kafka's protocol has no request for that, so a node's HTTP port tells it. */
final class TopicViolations {
    private TopicViolations() {}

    /** The records of one cause since their brokers started. {@code reason} is that of the last one. */
    record Violation(String cause, boolean refused, long records, long lastMs, List<String> clients, String reason) {}

    /** The newest first. Throws {@link CommandFailure} if the port cannot tell. */
    static List<Violation> ask(JsonService port, Admin admin, String topic) {
        String clusterId = port.json(port.send("GET", "/console/api/session", ""))
                .path("cluster_id")
                .asText();
        if (!clusterId.equals(Await.result(admin.describeCluster().clusterId()))) {
            throw new CommandFailure(
                    port.url() + " belongs to another cluster; name a node of this one with --url URL");
        }
        return port.json(port.send("GET", "/console/api/topics/" + topic, ""))
                .path("violations")
                .valueStream()
                .map(one -> new Violation(
                        one.path("cause").asText(),
                        one.path("refused").asBoolean(),
                        one.path("records").asLong(),
                        one.path("last_ms").asLong(),
                        one.path("clients").valueStream().map(JsonNode::asText).toList(),
                        one.path("reason").asText()))
                .toList();
    }

    static void print(PrintStream out, List<Violation> violations) {
        if (!violations.isEmpty()) {
            Table table = new Table("VIOLATION", "OUTCOME", "COUNT", "LAST", "CLIENTS", "LAST-REASON");
            violations.forEach(one -> table.row(
                    one.cause(),
                    one.refused() ? "refused" : "stored",
                    one.records(),
                    Instant.ofEpochMilli(one.lastMs()),
                    String.join(",", one.clients()),
                    one.reason()));
            table.print(out);
        }
    }
}
