package io.ottla.server.cli.group;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.HttpPortOptions;
import io.ottla.server.cli.options.JsonService;
import io.ottla.server.cli.output.Console;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** Asks a node's HTTP port how a share group's partitions stand at their leaders. Kafka's protocol has no request for that. */
final class DeliveryOptions {
    @Mixin
    private HttpPortOptions port;

    /** One partition at its leader. Dead letters count as written since the leader last loaded the partition's state. */
    record Deliveries(
            long held,
            @Nullable Long deadLettersWaiting,
            long deadLettersWritten,
            @Nullable String stall) {}

    /** Knows nothing if the port cannot tell, and says why on standard error. */
    Function<TopicPartition, Optional<Deliveries>> of(
            ClusterOptions cluster, Admin admin, String group, Console console) {
        try {
            JsonNode answer = ask(cluster, admin, group);
            Map<TopicPartition, Deliveries> known = new HashMap<>();
            answer.path("data")
                    .forEach(one -> known.put(
                            new TopicPartition(
                                    one.path("topic").asText(),
                                    one.path("partition").asInt()),
                            new Deliveries(
                                    one.path("held").asLong(),
                                    one.path("dead_letters_waiting").asLong(),
                                    one.path("dead_letters_written").asLong(),
                                    one.path("stall").textValue())));
            // A leader does not list a partition that no member uses, and has not read whether letters wait there.
            Deliveries unlisted = answer.path("incomplete").asBoolean() ? null : new Deliveries(0, null, 0, null);
            return partition -> Optional.ofNullable(known.getOrDefault(partition, unlisted));
        } catch (CommandFailure | UsageError failure) {
            console.err().println("Held records, waiting dead letters and stalls are unknown: " + failure.getMessage());
            return partition -> Optional.empty();
        }
    }

    private JsonNode ask(ClusterOptions cluster, Admin admin, String group) {
        JsonService service = port.beside(cluster, "console API")
                .orElseThrow(() -> new CommandFailure("name a node's HTTP port with --url URL"));
        JsonNode answer = service.json(service.send(
                "GET", "/console/api/group/deliveries?group=" + URLEncoder.encode(group, StandardCharsets.UTF_8), ""));
        if (!answer.path("cluster_id")
                .asText()
                .equals(Await.result(admin.describeCluster().clusterId()))) {
            throw new CommandFailure(
                    service.url() + " belongs to another cluster; name a node of this one with --url URL");
        }
        return answer;
    }
}
