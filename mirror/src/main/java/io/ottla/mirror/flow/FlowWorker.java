package io.ottla.mirror.flow;

import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.flow.settings.MirrorFile;
import io.ottla.mirror.job.Sample;
import io.ottla.parts.PartContext;
import io.ottla.parts.Trouble;
import io.ottla.parts.worker.WorkerProcess;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.mirror.DefaultReplicationPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's side of the worker process that runs flows. */
public final class FlowWorker {
    private static final Logger LOG = LoggerFactory.getLogger(FlowWorker.class);

    private static final int SCRAPE_TIMEOUT_MS = 2000;
    private static final long MAX_REPORT_BYTES = 32L << 20;

    private final PartContext node;
    private final WorkerProcess worker;

    /** Starts the process. The node ends it. */
    public FlowWorker(PartContext node, Map<String, String> settings) {
        this.node = node;
        worker = node.worker(MirrorProcess.class, settings);
        worker.keepTelling(() -> MirrorProcess.news(node.facts().lostLeaders()));
        var _ = worker.address();
        try {
            MirrorFile.flows(
                            MirrorFile.read(Path.of(settings.getOrDefault(MirrorProcess.FILE, ""))),
                            MirrorFile.list(settings.getOrDefault(MirrorProcess.TARGETS, "")))
                    .forEach(this::keepReplicas);
        } catch (KafkaException e) {
            LOG.debug("The worker reports what is wrong with the file", e);
        }
    }

    /** The names are the default policy's, because a user's policy must not run in the node. */
    private void keepReplicas(FlowSettings flow) {
        DefaultReplicationPolicy policy = new DefaultReplicationPolicy();
        policy.configure(flow.values);
        Map.of(
                        "offset.storage", flow.progressTopic(),
                        "checkpoints.topic", policy.checkpointsTopic(flow.sourceAlias),
                        "heartbeats.topic", policy.heartbeatsTopic(),
                        "offset-syncs.topic",
                                policy.offsetSyncsTopic(
                                        flow.syncCluster().equals(flow.source) ? flow.targetAlias : flow.sourceAlias))
                .forEach((prefix, topic) ->
                        node.keepReplicas(topic, flow.number(prefix + ".replication.factor", Cluster.OWN_REPLICAS)));
    }

    /** The worker's answer to a GET, or 503. */
    public CompletionStage<HttpResponse> get(String path) {
        return worker.address()
                .thenCompose(url -> Http.get(node.system()).singleRequest(HttpRequest.GET(url + path)))
                .exceptionally(failure -> HttpError.of(503, "The mirror worker is not running: see the node's log")
                        .response());
    }

    /** The metrics of all flows; none if the worker does not answer in two seconds. Blocks. */
    public List<Sample> samples() {
        try {
            return reports().toCompletableFuture().get(SCRAPE_TIMEOUT_MS, TimeUnit.MILLISECONDS).stream()
                    .flatMap(flow -> flow.metrics().stream())
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The mirror worker sent no metrics", e);
        }
        return List.of();
    }

    /** The stalls and problems of all flows. It fails if the worker does not answer. */
    public CompletionStage<List<Trouble>> troubles() {
        return reports()
                .thenApply(flows -> flows.stream().flatMap(FlowReport::troubles).toList());
    }

    private CompletionStage<List<FlowReport>> reports() {
        return get("/mirror/flows")
                .thenCompose(answer -> answer.entity().toStrict(SCRAPE_TIMEOUT_MS, MAX_REPORT_BYTES, node.system()))
                .thenApply(body -> {
                    try {
                        return List.of(Json.mapper().readValue(body.getData().toArray(), FlowReport[].class));
                    } catch (IOException e) {
                        throw new UncheckedIOException("the mirror worker is not running", e);
                    }
                });
    }
}
