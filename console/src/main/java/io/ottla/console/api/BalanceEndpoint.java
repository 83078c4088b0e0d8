package io.ottla.console.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.admin.balance.BalanceOrders;
import io.ottla.balance.BalanceStatus;
import io.ottla.balance.BalanceText;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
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
        return backend.withAdmin(call, admin -> BalanceText.tree(new BalanceOrders(admin).status()));
    }

    private JsonNode order(Call call, BiConsumer<BalanceOrders, BalanceStatus> order) {
        return backend.withAdmin(call, admin -> {
            BalanceOrders orders = new BalanceOrders(admin);
            order.accept(orders, orders.status());
            return BalanceText.tree(orders.status());
        });
    }

    private static void execute(BalanceOrders orders, BalanceStatus present) {
        try {
            orders.execute(present);
        } catch (BalanceOrders.Off off) {
            throw HttpError.of(409, String.valueOf(off.getMessage()));
        }
    }
}
