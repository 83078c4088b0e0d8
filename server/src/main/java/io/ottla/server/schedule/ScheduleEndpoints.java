package io.ottla.server.schedule;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpCharsets;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.console.records.Cursor;
import io.ottla.parts.PartContext;
import io.ottla.parts.worker.Threads;
import io.ottla.protocol.Broker;
import io.ottla.server.check.CheckReport;
import io.ottla.server.schedule.state.Entry;
import io.ottla.server.schedule.state.Lane;
import io.ottla.server.schedule.state.Timetable;
import io.ottla.web.Caller;
import io.ottla.web.Json;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.CallPool;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import io.ottla.web.peer.PeerClient;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Lists and cancels pending records. A caller has its own, and one with ALTER on the cluster has all. The called node checks that right,
 * because ACLs know the caller's address, and asks the leader of the records' topic. Thread-safe.
 */
final class ScheduleEndpoints {
    private static final String OF_LEADER = PendingRecords.PATH + "/node";

    /** Only a node can prove this principal, because logins yield the type User. */
    private static final String PRINCIPAL = "Node:scheduler";

    private static final int MAX_PAGE = 1_000;
    private static final long TIMEOUT_MS = 30_000;
    private static final long MAX_BYTES = 4L << 20;

    private final PartContext node;
    private final Broker broker;
    private final Supplier<Optional<Term>> term;
    private final PeerClient peers;
    private final CallPool pool;

    ScheduleEndpoints(PartContext node, Broker broker, Supplier<Optional<Term>> term) {
        this.node = node;
        this.broker = broker;
        this.term = term;
        peers = new PeerClient(node.system(), node.peers(), node.peerTls());
        pool = new CallPool("ottla-mover-calls", 4, 256, "Too many calls about scheduled records wait; try again");
    }

    List<Endpoint> all() {
        Right ofNode = call -> {
            if (!call.caller().equals(PRINCIPAL)) {
                throw HttpError.of(403, "Only nodes of the cluster may call this; use " + PendingRecords.PATH);
            }
        };
        return List.of(
                Endpoint.get(PendingRecords.PATH, "List pending records", call -> route(call, false))
                        .asking("topic", "writer", "limit", "after")
                        .needs(Right.NONE),
                Endpoint.delete(PendingRecords.PATH, "Cancel a pending record", call -> route(call, true))
                        .asking("topic", "writer", "id", "number")
                        .needs(Right.NONE),
                Endpoint.get(OF_LEADER, "List them for another node", call -> answer(call, call.query("writer"), false))
                        .needs(ofNode),
                Endpoint.delete(
                                OF_LEADER,
                                "Cancel one for another node",
                                call -> answer(call, call.query("writer"), true))
                        .needs(ofNode));
    }

    /** Whose records the call is about; empty for everybody's. */
    private Optional<String> writer(Call call, boolean cancels) {
        // Without logins between the parts and the broker, all that comes over HTTP is written anonymously.
        String own = node.clients().actsForUsers() ? Caller.principal(call.caller()) : Caller.ANONYMOUS;
        Optional<String> named = call.query("writer").map(name -> name.contains(":") ? name : "User:" + name);
        if (named.isPresent()) {
            if (!named.get().equals(own)) {
                call.rights().require(AclOperation.ALTER, AclResource.CLUSTER);
            }
            return named;
        }
        boolean byId = cancels && call.query("id").isPresent();
        return !byId && call.rights().may(AclOperation.ALTER, AclResource.CLUSTER)
                ? Optional.empty()
                : Optional.of(own);
    }

    private CompletionStage<HttpResponse> route(Call call, boolean cancels) {
        Map<String, String> query =
                new HashMap<>(call.request().getUri().query().toMap());
        Set<String> known =
                cancels ? Set.of("topic", "writer", "id", "number") : Set.of("topic", "writer", "limit", "after");
        if (!known.containsAll(query.keySet())) {
            throw HttpError.of(400, "The query parameters are " + String.join(", ", new TreeSet<>(known)));
        }
        if (cancels
                && (call.query("topic").isEmpty()
                        || call.query("id").isPresent() == call.query("number").isPresent())) {
            throw HttpError.of(400, "Name the record by the query parameter topic, and either id or number");
        }
        Optional<String> writer = writer(call, cancels);
        Optional<Integer> leader =
                SchedulePart.partition(broker.metadata().image()).map(PartitionImage::leader);
        if (leader.isEmpty()) {
            return CompletableFuture.completedFuture(
                    cancels ? notPending().response() : json(new PendingRecords(0, List.of(), null)));
        } else if (leader.get() == broker.nodeId() || leader.get() < 0) {
            return answer(call, writer, cancels);
        }
        writer.ifPresent(name -> query.put("writer", name));
        String target = OF_LEADER + "?" + Query.create(query).render(HttpCharsets.UTF_8);
        return peers.send(
                        leader.get(),
                        target,
                        HttpRequest.create().withMethod(call.request().method()),
                        PRINCIPAL)
                .thenCompose(response -> peers.body(response, MAX_BYTES, TIMEOUT_MS)
                        .thenApply(body -> HttpResponse.create()
                                .withStatus(response.status())
                                .withEntity(ContentTypes.APPLICATION_JSON, body)))
                .toCompletableFuture()
                .orTimeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> unavailable("the HTTP port of node " + leader.get() + " does not answer")
                        .response());
    }

    private CompletionStage<HttpResponse> answer(Call call, Optional<String> writer, boolean cancels) {
        return Endpoint.blocking(pool, _ -> {
                    try {
                        Term leading = awaitTerm();
                        leading.schedule.catchUp();
                        return cancels ? cancel(leading, call, writer) : json(list(leading.schedule, call, writer));
                    } catch (KafkaException failure) {
                        throw unavailable(String.valueOf(failure.getMessage()));
                    }
                })
                .handle(call);
    }

    private Term awaitTerm() {
        for (int tries = 0; tries < 100; tries++) {
            Optional<Term> loaded = term.get().filter(Term::isLoaded);
            if (loaded.isPresent()) {
                return loaded.get();
            }
            Threads.pause(50);
        }
        throw unavailable("no node leads them, or it still loads them");
    }

    private static PendingRecords list(Schedule schedule, Call call, Optional<String> writer) {
        long limit = call.queryNumber("limit").orElse(100L);
        String after = call.query("after").orElse("0-0");
        if (limit < 1 || limit > MAX_PAGE || !after.matches("\\d{1,18}-\\d{1,18}")) {
            throw HttpError.of(
                    400, "The query parameter limit is 1 to " + MAX_PAGE + ", and after is the field next of a page");
        }
        long afterMs = Long.parseLong(after.substring(0, after.indexOf('-')));
        long afterOffset = Long.parseLong(after.substring(after.indexOf('-') + 1));
        Predicate<Lane.Name> wanted = lanes(writer, call.query("topic"));
        List<Entry> entries = schedule.ask(timetable -> timetable.list(
                entry -> (entry.dueMs() > afterMs || (entry.dueMs() == afterMs && entry.offset() > afterOffset))
                        && wanted.test(entry.laneName()),
                (int) limit + 1));
        List<Entry> page = entries.subList(0, Math.min(entries.size(), (int) limit));
        try (ScheduleLog.Cursor cursor = schedule.log.new Cursor()) {
            return new PendingRecords(
                    schedule.ask(Timetable::status).stream()
                            .filter(lane -> wanted.test(lane.name()))
                            .mapToLong(Timetable.Status::pending)
                            .sum(),
                    page.stream()
                            .flatMap(entry -> describe(schedule, cursor, entry).stream())
                            .toList(),
                    entries.size() > limit
                            ? page.getLast().dueMs() + "-" + page.getLast().offset()
                            : null);
        }
    }

    private static Predicate<Lane.Name> lanes(Optional<String> writer, Optional<String> topic) {
        return lane -> writer.map(lane.writer()::equals).orElse(true)
                && topic.map(lane.topic()::equals).orElse(true);
    }

    private static Optional<PendingRecords.Pending> describe(
            Schedule schedule, ScheduleLog.Cursor cursor, Entry entry) {
        return cursor.at(entry.offset())
                .flatMap(Scheduled::decode)
                .map(one -> new PendingRecords.Pending(
                        entry.offset(),
                        one.topic(),
                        one.id(),
                        Instant.ofEpochMilli(one.dueMs()).toString(),
                        one.writer(),
                        (one.key() == null ? 0 : one.key().length) + (one.value() == null ? 0 : one.value().length),
                        schedule.ask(_ -> entry.problem()).orElse(null)));
    }

    private static HttpResponse cancel(Term leading, Call call, Optional<String> writer) {
        Schedule schedule = leading.schedule;
        Optional<Long> number = call.queryNumber("number");
        Entry entry = schedule.ask(timetable -> number.isPresent()
                        ? timetable.find(number.get())
                        : timetable.find(
                                new Lane.Name(
                                        writer.orElseThrow(),
                                        call.query("topic").orElseThrow()),
                                schedule.log.hash(call.query("id").orElseThrow())))
                .filter(found -> lanes(writer, call.query("topic")).test(found.laneName()))
                .orElseThrow(ScheduleEndpoints::notPending);
        try (ScheduleLog.Cursor cursor = schedule.log.new Cursor()) {
            return json(describe(schedule, cursor, entry)
                    .filter(_ -> leading.cancel(entry))
                    .orElseThrow(ScheduleEndpoints::notPending));
        }
    }

    private static HttpError notPending() {
        return HttpError.of(
                404,
                "No such record is pending. It may have been delivered, replaced or cancelled, or be another writer's");
    }

    private static HttpError unavailable(String why) {
        return HttpError.of(503, "The scheduled records cannot be reached now, so try again: " + why);
    }

    private static HttpResponse json(Object value) {
        return Json.response(200, CheckReport.MAPPER.valueToTree(value));
    }
}
