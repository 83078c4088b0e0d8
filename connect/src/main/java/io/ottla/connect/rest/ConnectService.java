package io.ottla.connect.rest;

import static io.ottla.clients.KafkaResults.result;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.connect.node.ConnectNode;
import io.ottla.connect.node.ConnectSettingGroup;
import io.ottla.connect.node.ConnectSettings;
import io.ottla.connect.state.Standby;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.Unit;
import io.ottla.limits.level.Capability;
import io.ottla.parts.NodeMirrors;
import io.ottla.parts.PartContext;
import io.ottla.parts.Trouble;
import io.ottla.parts.worker.Threads;
import io.ottla.web.ConsoleRequests;
import io.ottla.web.Json;
import io.ottla.web.RouteSource;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.OpenApi;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.jspecify.annotations.Nullable;

/** Loads Connect at its first use, so that other nodes do not pay for its classes. Thread-safe. */
final class ConnectService implements RouteSource, MultiCollector, AutoCloseable {
    private static final Pattern PATHS = Pattern.compile("/health/?|/(connector|admin/loggers).*");

    private final PartContext node;
    private final AbstractConfig settings;
    private final ConnectNode.SignedTopics signedTopics;
    private volatile @Nullable ConnectNode connect;
    private @Nullable Route api;
    private volatile boolean closed;

    ConnectService(PartContext node) {
        this.node = node;
        signedTopics = new Marks(node);
        settings = node.settings(ConnectSettingGroup.GROUP);
    }

    /** Joins the Connect cluster if there is one. Sends no request. */
    void activateIfUsed() {
        if (!closed) {
            markIfUnused();
        }
        if (!closed && mayBeUsed()) {
            ConnectNode loaded = connect();
            if (loaded.isOutdated()) {
                forget(loaded);
            } else {
                loaded.activateIfUsed();
            }
        }
    }

    /** A config topic that a client creates later has no connectors from before the signatures. */
    private void markIfUnused() {
        String topic = ConnectSettingGroup.isConfigured(settings)
                ? connect().settings().configTopic()
                : ConnectSettingGroup.DEFAULT_CONFIG_TOPIC;
        if (signedTopics.maySign() && !signedTopics.isSigned(topic) && !node.hasTopic(topic)) {
            signedTopics.markSigned(topic);
        }
    }

    private record Marks(PartContext node) implements ConnectNode.SignedTopics {
        @Override
        public boolean maySign() {
            return node.allows(Capability.SIGNED_CONNECTORS) && !node.isStarting();
        }

        @Override
        public boolean isSigned(String topic) {
            return node.isSigned(topic);
        }

        @Override
        public void markSigned(String topic) {
            node.markSigned(topic);
        }
    }

    private synchronized void forget(ConnectNode outdated) {
        connect = null;
        Threads.daemon("connect-close", outdated::close).start();
    }

    private Standby standby(List<String> topics) {
        NodeMirrors mirrors = node.mirrors();
        return Standby.of(
                topics.stream().map(mirrors::generation).toList(),
                mirrors.mirroredTo(topics.get(0)),
                node.awaitedRestore());
    }

    /** Follows a replacement of the cluster's secret. Blocks. */
    void signAgain() {
        if (mayBeUsed()) {
            connect().signAgain();
        }
    }

    private boolean mayBeUsed() {
        return ConnectSettingGroup.isConfigured(settings) || node.hasTopic(ConnectSettingGroup.DEFAULT_PLACEMENT_TOPIC);
    }

    ObjectNode description() {
        return OpenApi.describe("Connect", new ConnectApi(this::connect).all(), "/io/ottla/connect/rest/schemas.json");
    }

    @Override
    public boolean checksRights() {
        return true;
    }

    @Override
    public Route route() {
        return Directives.extractRequest(request -> {
            if (asksForVersion(request)) {
                return Directives.complete(Responses.ok(version()));
            }
            return PATHS.matcher(request.getUri().path()).matches() ? api() : Directives.reject();
        });
    }

    private ObjectNode version() {
        Optional<String> clusterId =
                ConnectSettingGroup.isConfigured(settings) ? connect().clusterId() : Optional.of(node.clusterId());
        return Json.object()
                .put("version", AppInfoParser.getVersion())
                .put("commit", AppInfoParser.getCommitId())
                .put("kafka_cluster_id", clusterId.orElse(null));
    }

    @Override
    public MetricSnapshots collect() {
        ConnectNode loaded = connect;
        return loaded == null ? MetricSnapshots.of() : new ConnectMetrics(loaded).collect();
    }

    /** The failed and stalled units that this node answers for. */
    List<Trouble> troubles() {
        ConnectNode loaded = connect;
        if (loaded == null) {
            return List.of();
        }
        List<Trouble> troubles = new ArrayList<>();
        loaded.obstacle().ifPresent(reason -> troubles.add(new Trouble(Trouble.NOT_READY, "connect", reason)));
        if (loaded.hasUnequalSettings()) {
            troubles.add(
                    new Trouble(
                            Trouble.SETTINGS,
                            "connect",
                            "they differ in exactly.once.source.support, key.converter or value.converter, so a task that moves writes in another way"));
        }
        loaded.judged().forEach((unit, stored) -> trouble(unit, stored.status()).ifPresent(troubles::add));
        return troubles;
    }

    private static Optional<Trouble> trouble(Unit unit, Status status) {
        String task = unit.hasTask() ? "task " + unit.task() + ": " : "";
        return status.stall()
                .map(stall -> new Trouble(Trouble.CONNECTOR, unit.connector(), task + stall.reason(), stall.sinceMs()))
                .or(() -> status.state() == Status.State.FAILED
                        ? Optional.of(new Trouble(
                                Trouble.CONNECTOR, unit.connector(), task + "it has failed: " + status.error()))
                        : Optional.empty());
    }

    @Override
    public void close() {
        ConnectNode loaded;
        synchronized (this) {
            closed = true;
            loaded = connect;
        }
        if (loaded != null) {
            loaded.close();
        }
    }

    /** The registry shares this path. It answers requests for a vendor's media type, and all until Connect is set up. */
    private boolean asksForVersion(HttpRequest request) {
        return request.getUri().path().equals("/")
                && !ConsoleRequests.isPage(request)
                && request.method().equals(HttpMethods.GET)
                && request.getHeader("Accept")
                        .filter(accept -> accept.value().contains("/vnd."))
                        .isEmpty()
                && ConnectSettingGroup.isSetUp(settings, node.dataDirectory());
    }

    private synchronized Route api() {
        if (api == null) {
            api = new Endpoints(node.system(), node.observer(), new ConnectApi(this::connect).all()).route();
        }
        return api;
    }

    private synchronized ConnectNode connect() {
        if (closed) {
            throw HttpError.of(503, "This node is stopping; use another node");
        }
        ConnectNode loaded = connect;
        if (loaded == null) {
            Map<String, Object> asUser =
                    node.userConnection(!settings.getString("user").isEmpty());
            Map<String, Object> asNode = node.clients().connection();
            loaded = new ConnectNode(
                    new ConnectSettings(
                            settings,
                            asUser,
                            asNode.equals(asUser) ? Map.of() : asNode,
                            node.configProviders(),
                            node.dataDirectory()),
                    new ConnectNode.Host(
                            node.clusterId(),
                            node.peers().ownId(),
                            () -> result(node.peers().url(node.peers().ownId()).toCompletableFuture()),
                            node.hasRole("registry"),
                            node::topicId,
                            this::standby,
                            node.clients(),
                            () -> node.peers().key(),
                            node.backupKey(),
                            () -> !node.facts().lostLeaders().isEmpty(),
                            node::hasUser,
                            signedTopics));
            loaded.settings().topicReplicas().forEach(node::keepReplicas);
            node.keepDurable(loaded.settings().configTopic());
            connect = loaded;
        }
        return loaded;
    }
}
