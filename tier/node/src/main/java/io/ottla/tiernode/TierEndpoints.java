package io.ottla.tiernode;

import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Uri;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.actors.config.TierSettings;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.time.Uptime;
import io.ottla.limits.logging.AuditLog;
import io.ottla.tier.TierAdmin;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tiernode.job.Execution;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.repair.StoreCheck;
import io.ottla.tiernode.repair.StoreRepair;
import io.ottla.tiernode.restore.KeptCopies;
import io.ottla.tiernode.restore.Restore;
import io.ottla.tiernode.restore.TopicTakeOver;
import io.ottla.tiernode.restore.Wish;
import io.ottla.tiernode.save.Flush;
import io.ottla.tiernode.save.StateSaver;
import io.ottla.tiernode.status.BackupRows;
import io.ottla.tiernode.status.StatusCollector;
import io.ottla.tiernode.status.TierStatus;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import io.ottla.web.endpoint.Rights;
import io.ottla.web.peer.PeerClient;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;

/** The endpoints below {@code /tier}. A node runs one job at a time, and remembers the last few. Thread-safe. */
final class TierEndpoints {
    private static final int KEPT_JOBS = 3;
    private static final String PASSED = "passed";
    private static final String FOLDER = "[\\w-]{1,200}/[\\w-]{22}";

    private final TierContext context;
    private final PeerClient peers;
    private final StatusCollector statuses;
    private final Deque<Job> jobs = new ArrayDeque<>();

    TierEndpoints(TierContext context, StateSaver saver) {
        this.context = context;
        peers = new PeerClient(
                context.node().system(), context.node().peers(), context.node().peerTls());
        statuses = new StatusCollector(context, peers.retrying(), () -> saver.trouble(Uptime.ms()));
    }

    StatusCollector statuses() {
        return statuses;
    }

    List<Endpoint> all() {
        return List.of(
                Endpoint.get("/tier/status", "Show what is in the store", this::status)
                        .needs(Right.NONE),
                Endpoint.get(
                                StatusCollector.PATH,
                                "Show this node's share",
                                call -> now(statuses.own(call.query("topic"), flag(call, "flush"))))
                        .needs(call -> {
                            if (!call.caller().equals(StatusCollector.PRINCIPAL)) {
                                throw HttpError.of(403, "Only nodes of the cluster may call this; use /tier/status");
                            }
                        }),
                Endpoint.post("/tier/checks", "Begin a check", this::check)
                        .needs(Right.to(AclOperation.DESCRIBE, call -> AclResource.CLUSTER)),
                Endpoint.post("/tier/restores", "Begin a restore, or its plan", this::restore)
                        .needs(Right.to(AclOperation.ALTER, call -> AclResource.CLUSTER)),
                Endpoint.post("/tier/take-overs", "Begin a take-over, or its plan", this::takeOver)
                        .needs(Right.to(AclOperation.ALTER, call -> AclResource.CLUSTER)),
                Endpoint.post("/tier/repairs", "Begin a repair, or its plan", this::repair)
                        .needs(Right.to(AclOperation.ALTER, call -> AclResource.CLUSTER)),
                Endpoint.post("/tier/flushes", "Begin a flush", this::flush)
                        .needs(Right.to(AclOperation.ALTER, call -> AclResource.CLUSTER)),
                Endpoint.post("/tier/undeletions", "List the kept topics, or bring one back", call -> kept(call, false))
                        .needs(Right.to(AclOperation.ALTER, call -> AclResource.CLUSTER)),
                Endpoint.post("/tier/erasures", "Erase a kept topic, or show the plan", call -> kept(call, true))
                        .needs(Right.to(AclOperation.ALTER, call -> AclResource.CLUSTER)),
                // The ACLs that a restore brings back must not hide its end from its caller.
                Endpoint.get("/tier/jobs/{id}", "Show a job's lines", this::lines)
                        .needs(Right.NONE));
    }

    private CompletionStage<HttpResponse> status(Call call) {
        Optional<String> topic = topic(call);
        if (topic.isEmpty()) {
            call.rights().require(AclOperation.DESCRIBE, AclResource.CLUSTER);
        } else if (context.tieredTopics(topic).isEmpty() && !new BackupRows(context).exist(topic)) {
            return now(new TierStatus(List.of(), List.of(), null));
        }
        boolean seesCluster = call.rights().may(AclOperation.DESCRIBE, AclResource.CLUSTER);
        return statuses.collect(topic)
                .thenApply(all -> json(new TierStatus(
                        seesCluster ? all.brokers() : List.of(),
                        all.partitions().stream()
                                .filter(row -> sees(call, row.topic()))
                                .map(row -> seesCluster ? row : row.withoutReason())
                                .toList(),
                        Optional.ofNullable(all.backup())
                                .map(backup -> backup.with(backup.topics().stream()
                                        .filter(row -> sees(call, row.topic()))
                                        .map(row -> seesCluster ? row : row.withoutDetails())
                                        .toList()))
                                .orElse(null))));
    }

    private static boolean sees(Call call, String topic) {
        return call.rights().may(AclOperation.DESCRIBE, AclResource.topic(topic));
    }

    /** The topic that the call names. It exists, and the caller may see it. */
    private Optional<String> topic(Call call) {
        Optional<String> topic = call.query("topic");
        topic.ifPresent(name -> {
            call.rights().require(AclOperation.DESCRIBE, AclResource.topic(name));
            if (!context.node().hasTopic(name)) {
                throw HttpError.of(404, "Topic " + name + " does not exist");
            }
        });
        return topic;
    }

    private Optional<String> tieredTopic(Call call) {
        Optional<String> topic = topic(call);
        if (topic.isPresent() && context.storedTopics(topic).isEmpty()) {
            throw HttpError.of(
                    409,
                    "Topic " + topic.get()
                            + (context.backsUp() ? " is neither tiered nor backed up" : " is not tiered"));
        }
        return topic;
    }

    private CompletionStage<HttpResponse> check(Call call) {
        Optional<String> topic = tieredTopic(call);
        Rights rights = call.rights();
        Predicate<String> visible = name -> rights.may(AclOperation.DESCRIBE, AclResource.topic(name));
        return begin(
                call, false, context.broker().nodeId(), new StoreCheck(context, topic, visible, flag(call, "records")));
    }

    private CompletionStage<HttpResponse> restore(Call call) {
        Optional<String> topic = call.query("topic");
        Optional<String> from = call.query("from");
        boolean inPlace = flag(call, "in_place");
        boolean execute = flag(call, "execute");
        if (inPlace ? from.isPresent() : from.isEmpty() && execute) {
            throw HttpError.of(400, "A restore needs either from or in_place");
        }
        Wish wish = new Wish(
                topic, inPlace || flag(call, "take_over"), flag(call, "all_offsets"), flag(call, "accept_loss"));
        Job.Work work = inPlace
                ? Restore.inPlace(statuses, wish)
                : from.map(id -> Restore.ofCluster(statuses, id, wish)).orElse(Restore::listClusters);
        // The pointers of a topic with a thousand partitions are too large for a message between nodes.
        return begin(
                call,
                execute,
                execute ? context.image().controllerId() : context.broker().nodeId(),
                work);
    }

    private CompletionStage<HttpResponse> takeOver(Call call) {
        String from = call.query("from").orElseThrow(() -> HttpError.of(400, "A take-over needs from"));
        return begin(
                call,
                flag(call, "execute"),
                context.broker().nodeId(),
                new TopicTakeOver(from, call.query("topic"), flag(call, "stopped")));
    }

    private CompletionStage<HttpResponse> repair(Call call) {
        Optional<String> from = call.query("from");
        Optional<String> topic = from.isPresent() ? call.query("topic") : tieredTopic(call);
        Optional<String> folder = call.query("folder");
        if (folder.isPresent()
                && !(folder.get().matches(FOLDER)
                        && topic.filter(Topic::isValid).isPresent())) {
            throw HttpError.of(400, "A folder has the form CLUSTER_ID/TOPIC_ID, and needs the name of its topic");
        }
        StoreRepair.Wish wish = new StoreRepair.Wish(
                topic, from, folder, flag(call, "records"), flag(call, "accept_loss"), flag(call, "last_round"));
        return begin(call, flag(call, "execute"), context.broker().nodeId(), new StoreRepair(context, statuses, wish));
    }

    private CompletionStage<HttpResponse> kept(Call call, boolean erases) {
        boolean execute = flag(call, "execute");
        if (call.query("topic").isEmpty() && (execute || erases)) {
            throw HttpError.of(400, "The query parameter topic is missing");
        }
        call.query("as")
                .filter(name -> !Topic.isValid(name) || BackupSettings.isState(name))
                .ifPresent(name -> {
                    throw HttpError.of(400, "No topic may be named '" + name + "'");
                });
        KeptCopies kept = new KeptCopies(call.query("topic"), call.query("copy"));
        Job.Work work =
                erases ? kept::erase : Restore.ofKept(statuses, kept, call.query("as"), flag(call, "accept_loss"));
        return begin(
                call,
                execute,
                execute ? context.image().controllerId() : context.broker().nodeId(),
                work);
    }

    private CompletionStage<HttpResponse> flush(Call call) {
        return begin(call, true, context.broker().nodeId(), new Flush(context, statuses, tieredTopic(call)));
    }

    private static boolean flag(Call call, String name) {
        String value = call.query(name).orElse("false");
        if (!value.equals("true") && !value.equals("false")) {
            throw HttpError.of(400, "The query parameter " + name + " must be true or false");
        }
        return value.equals("true");
    }

    /** The job goes to the preferred node if that has found the store, and else to one that has. */
    private CompletionStage<HttpResponse> begin(Call call, boolean executes, int preferred, Job.Work work) {
        int own = context.broker().nodeId();
        MetadataImage image = context.image();
        int runner =
                image.tiers().serves(preferred) && image.liveBroker(preferred).isPresent()
                        ? preferred
                        : context.firstWithStore().orElse(own);
        if (runner != own && !flag(call, PASSED)) {
            return pass(call, runner);
        }
        TierAdmin admin = context.admin()
                .get()
                .orElseThrow(() -> HttpError.of(
                        409,
                        "No broker of this cluster has found a store. Every broker needs " + TierSettings.SYSTEM_ENABLE
                                + "=true and " + TierSettings.URL + "; 'ottla tier status' shows what fails"));
        admin.status().store().ifPresent(trouble -> {
            throw HttpError.of(503, "Node " + own + " cannot use the store: " + trouble.text());
        });
        Job job = admit(new Job(own, call.caller()));
        if (executes) {
            audit(call);
        }
        admin.onStore((store, keys) -> {
                    try (Execution execution = new Execution(context, job, store, executes)) {
                        work.run(execution);
                    }
                    return job;
                })
                .whenComplete((done, failure) -> job.finish(failure));
        return now(job.report(0));
    }

    /** A job changes topics at the controller, and not through the Kafka port. */
    private static void audit(Call call) {
        AuditLog.Change change =
                new AuditLog.Change("BeginTierJob", call.request().getUri().path());
        Stream.of("topic", "from", "in_place", "accept_loss", "as", "copy")
                .forEach(name -> call.query(name).ifPresent(value -> change.with(name, value)));
        AuditLog.made(new AuditLog.Author(Caller.principal(call.caller()), "tiered storage"), change);
    }

    private synchronized Job admit(Job job) {
        if (!jobs.isEmpty() && !jobs.getLast().isFinished()) {
            throw HttpError.of(
                    409, "Node " + context.broker().nodeId() + " is busy with another tier command; try again later");
        }
        if (jobs.size() == KEPT_JOBS) {
            jobs.removeFirst();
        }
        jobs.addLast(job);
        return job;
    }

    private CompletionStage<HttpResponse> lines(Call call) {
        String id = call.parameter("id");
        int node = id.matches("\\d{1,10}-.*")
                ? (int) Long.parseLong(id.substring(0, id.indexOf('-')))
                : context.broker().nodeId();
        if (node != context.broker().nodeId() && !flag(call, PASSED)) {
            return pass(call, node);
        }
        return now(find(id, call.caller()).report(call.queryNumber("from").orElse(0L)));
    }

    private synchronized Job find(String id, String caller) {
        return jobs.stream()
                .filter(job -> job.id.equals(id) && job.caller.equals(caller))
                .findAny()
                .orElseThrow(() ->
                        HttpError.of(404, "The job is unknown; its node may have restarted. Run the command again"));
    }

    private CompletionStage<HttpResponse> pass(Call call, int node) {
        Uri uri = call.request().getUri();
        String target = uri.getPathString() + "?"
                + uri.rawQueryString().map(query -> query + "&").orElse("") + PASSED + "=true";
        return peers.send(
                        node,
                        target,
                        HttpRequest.create().withMethod(call.request().method()),
                        call.caller())
                .thenApply(answer ->
                        HttpResponse.create().withStatus(answer.status()).withEntity(answer.entity()))
                .exceptionally(failure -> {
                    throw HttpError.of(
                            503, "Node " + node + " does the job and does not answer: " + TierContext.reason(failure));
                });
    }

    private static CompletionStage<HttpResponse> now(Object value) {
        return CompletableFuture.completedFuture(json(value));
    }

    private static HttpResponse json(Object value) {
        try {
            return HttpResponse.create()
                    .withEntity(ContentTypes.APPLICATION_JSON, TierStatus.MAPPER.writeValueAsBytes(value));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
