package io.ottla.console.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.console.monitor.ConsoleJson;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Right;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** The balancer's plan, as {@code ottla cluster balance} shows it. The broker checks that the caller has DESCRIBE on the cluster. */
record BalanceEndpoint(Backend backend) {
    /** Its entries, in the order of their names, are the pieces of one JSON document. */
    private static final ConfigResource BALANCER = new ConfigResource(ConfigResource.Type.TOPIC, "/balance");

    Endpoint endpoint() {
        return backend.get("/balance", "Show the balancer's plan and progress", this::plan)
                .answering("ConsoleBalance")
                .needs(Right.NONE);
    }

    private JsonNode plan(Call call) {
        Map<ConfigResource, Config> described = backend.ask(
                call, admin -> admin.describeConfigs(List.of(BALANCER)).all());
        String json = described.values().stream()
                .flatMap(config -> config.entries().stream())
                .sorted(Comparator.comparing(ConfigEntry::name))
                .map(ConfigEntry::value)
                .collect(Collectors.joining());
        try {
            return ConsoleJson.MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
