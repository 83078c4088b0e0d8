package io.ottla.console.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.admin.balance.BalanceOrders;
import io.ottla.console.monitor.ConsoleJson;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BiConsumer;

/** The balancer's plan and orders, as {@code ottla cluster balance} has them. The broker checks the caller's rights. */
record BalanceEndpoint(Backend backend) {
    List<Endpoint> all() {
        return List.of(
                backend.get("/balance", "Show the balancer's plan and progress", this::plan)
                        .answering("ConsoleBalance")
                        .needs(Right.NONE),
                Endpoint.post(
                                "/balance/execute",
                                "Run the balancer's plan now",
                                backend.withBody((call, body) -> order(call, BalanceEndpoint::execute)))
                        .answering("ConsoleBalance"),
                Endpoint.post(
                                "/balance/cancel",
                                "Take the balancer's running moves back",
                                backend.withBody((call, body) -> order(call, BalanceOrders::cancel)))
                        .answering("ConsoleBalance"));
    }

    private JsonNode plan(Call call) {
        return backend.withAdmin(call, admin -> status(new BalanceOrders(admin)));
    }

    private JsonNode order(Call call, BiConsumer<BalanceOrders, String> inMode) {
        return backend.withAdmin(call, admin -> {
            BalanceOrders orders = new BalanceOrders(admin);
            inMode.accept(orders, status(orders).path("mode").asText());
            return status(orders);
        });
    }

    private static void execute(BalanceOrders orders, String mode) {
        try {
            orders.execute(mode);
        } catch (BalanceOrders.Off off) {
            throw HttpError.of(409, String.valueOf(off.getMessage()));
        }
    }

    private static JsonNode status(BalanceOrders orders) {
        try {
            return ConsoleJson.MAPPER.readTree(
                    String.join("", orders.statusPieces().values()));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
