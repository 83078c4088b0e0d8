package io.ottla.console.api;

import io.ottla.admin.Units;
import io.ottla.admin.balance.Elections;
import io.ottla.admin.balance.MovePlanner;
import io.ottla.admin.balance.Moves;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/** Moves of replicas and elections of leaders, as {@code ottla partition} has them. */
record ReplicaEndpoints(Backend backend) {
    record Elected(List<Elections.Outcome> outcomes) {}

    List<Endpoint> all() {
        return List.of(
                backend.get(
                                "/moves",
                                "List the running moves",
                                call -> backend.withAdmin(call, admin -> new Moves(admin).status()))
                        .answering("ConsoleRunningMoves"),
                ChangeRequest.post(backend, "/moves/plan", "Plan the moves of a topic's replicas", this::plan)
                        .taking("ConsoleMoveWish")
                        .answering("ConsoleMovePlan"),
                ChangeRequest.post(backend, "/moves", "Start the moves of a plan", ReplicaEndpoints::start)
                        .taking("ConsoleMovePlan"),
                ChangeRequest.post(backend, "/moves/cancel", "Take back the running moves of a topic", this::cancel)
                        .taking("ConsolePartitionChoice"),
                ChangeRequest.post(
                                backend,
                                "/moves/throttle",
                                "Change the limit of the running moves",
                                ReplicaEndpoints::throttle)
                        .taking("ConsoleThrottle"),
                ChangeRequest.post(backend, "/elections", "Elect leaders", this::elect)
                        .taking("ConsolePartitionChoice")
                        .answering("ConsoleElections"));
    }

    private MovePlanner.Plan plan(Admin admin, ChangeRequest request) {
        Integer factor = request.has("factor") ? Integer.valueOf(request.number("factor")) : null;
        return new MovePlanner(admin)
                .plan(new MovePlanner.Wish(
                        topic(request),
                        request.numbers("partitions"),
                        factor,
                        request.numbers("nodes"),
                        request.numbers("replicas")));
    }

    private static Object start(Admin admin, ChangeRequest request) {
        List<Moves.Move> moves = moves(request, "moves");
        List<Moves.Move> pins = moves(request, "pins");
        if ((moves.isEmpty() && pins.isEmpty())
                || moves.stream().anyMatch(move -> move.to().isEmpty())) {
            throw HttpError.of(400, "The field moves must list moves, each with replicas to move to");
        }
        new Moves(admin).start(new MovePlanner.Plan(moves, pins, List.of()), rate(request));
        return ChangeRequest.DONE;
    }

    private static List<Moves.Move> moves(ChangeRequest request, String field) {
        return request.objects(field).stream()
                .map(move -> new Moves.Move(
                        move.text("topic"), move.number("partition"), move.numbers("from"), move.numbers("to"), 0))
                .toList();
    }

    private Object cancel(Admin admin, ChangeRequest request) {
        new Moves(admin).cancel(topic(request), request.numbers("partitions"));
        return ChangeRequest.DONE;
    }

    private static Object throttle(Admin admin, ChangeRequest request) {
        new Moves(admin).throttle(rate(request));
        return ChangeRequest.DONE;
    }

    private static @Nullable Long rate(ChangeRequest request) {
        return request.has("throttle") ? Long.valueOf(Units.bytes("The throttle", request.text("throttle"))) : null;
    }

    private Elected elect(Admin admin, ChangeRequest request) {
        Elections elections = new Elections(admin);
        List<Integer> partitions = request.numbers("partitions");
        if (request.flag("unclean")) {
            return new Elected(elections.unclean(elections.leaderless(topic(request), partitions)));
        }
        return new Elected(
                request.has("topic") || !partitions.isEmpty()
                        ? elections.preferred(topic(request), partitions)
                        : elections.preferred());
    }

    private String topic(ChangeRequest request) {
        return backend.topic(request.text("topic")).name();
    }
}
