package io.ottla.console.api;

import static io.ottla.clients.KafkaResults.result;

import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.ottla.console.monitor.ClusterMonitor;
import io.ottla.console.monitor.ConsoleJson;
import io.ottla.console.records.LogRanges;
import io.ottla.console.records.OffsetLookup;
import io.ottla.http.rest.RestPart;
import io.ottla.http.rest.kafka.KafkaFailures;
import io.ottla.http.rest.search.BoundedRanges;
import io.ottla.http.rest.search.CallerReaders;
import io.ottla.http.rest.search.IdleClients;
import io.ottla.parts.ClusterFacts;
import io.ottla.parts.PartContext;
import io.ottla.registry.store.RegistrySettings;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.CallPool;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Handler;
import io.ottla.web.endpoint.HttpError;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.RetriableException;

/** What the endpoints share: threads that may block, Kafka clients that act as the caller, and the monitor. */
final class Backend implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int CLIENT_IDLE_SECONDS = 40;
    private static final int QUEUED_CALLS = 64;

    private final PartContext node;
    private final ClusterMonitor monitor;
    private final CallPool clientCalls = pool(8);
    private final CallPool recordCalls = pool(8);
    private final CallPool monitorCalls = pool(4);
    private final CallPool localCalls = pool(2);
    private final IdleClients<Admin> admins;
    private final CallerReaders readers;
    private final AtomicInteger clientNumber = new AtomicInteger();

    Backend(PartContext node) {
        this.node = node;
        monitor = new ClusterMonitor(node);
        Executor later = CompletableFuture.delayedExecutor(
                CLIENT_IDLE_SECONDS,
                TimeUnit.SECONDS,
                node.system().dispatchers().lookup(DispatcherSelector.blocking()));
        admins = new IdleClients<>(caller -> node.clients().as(caller).admin(clientId(), TIMEOUT), later);
        readers = new CallerReaders(node.clients(), this::clientId, RestPart.readMemory(node), node.system());
    }

    private static CallPool pool(int size) {
        return new CallPool(
                "ottla-console",
                size,
                QUEUED_CALLS,
                "This node has too many console requests; retry, or use another node",
                TIMEOUT);
    }

    String clientId() {
        return "ottla-console-" + node.peers().ownId() + "-" + clientNumber.incrementAndGet();
    }

    PartContext node() {
        return node;
    }

    ClusterMonitor monitor() {
        return monitor;
    }

    /** An endpoint whose reader may block, and returns a value for {@link ConsoleJson}. */
    Endpoint get(String path, String summary, Function<Call, Object> reader) {
        return Endpoint.get(path, summary, reading(clientCalls, reader));
    }

    /** Like {@link #get}, but for a reader that reads or decodes records. No number of such calls delays administration. */
    Endpoint getRecords(String path, String summary, Function<Call, Object> reader) {
        return Endpoint.get(path, summary, reading(recordCalls, reader));
    }

    /** Like {@link #get}, but for a reader that waits only for the monitor. Calls to a dead broker do not delay it. */
    Endpoint getMonitored(String path, String summary, Function<Call, Object> reader) {
        return Endpoint.get(path, summary, reading(monitorCalls, reader));
    }

    /** Like {@link #get}, but for a reader of this node's own state. The monitors of other nodes wait for it. */
    Endpoint getLocal(String path, String summary, Function<Call, Object> reader) {
        return Endpoint.get(path, summary, reading(localCalls, reader));
    }

    /** A handler whose work takes the body and may block. */
    Handler withBody(BiFunction<Call, ByteString, Object> work) {
        return Endpoint.blockingWithBody(clientCalls, (call, body) -> respond(() -> work.apply(call, body)));
    }

    /** Like {@link #withBody}, but for work that reads or writes records. */
    Handler withRecordBody(BiFunction<Call, ByteString, Object> work) {
        return Endpoint.blockingWithBody(recordCalls, (call, body) -> respond(() -> work.apply(call, body)));
    }

    private static Handler reading(CallPool pool, Function<Call, Object> reader) {
        return Endpoint.blocking(pool, call -> respond(() -> reader.apply(call)));
    }

    private static HttpResponse respond(Supplier<Object> work) {
        try {
            return HttpResponse.create()
                    .addHeader(RawHeader.create("Cache-Control", "no-store"))
                    .withEntity(ContentTypes.APPLICATION_JSON, ConsoleJson.MAPPER.writeValueAsBytes(work.get()));
        } catch (RetriableException e) {
            throw HttpError.of(
                    503,
                    "The cluster cannot answer now; a node may be down or a topic may have changed: " + e.getMessage());
        } catch (KafkaException e) {
            throw KafkaFailures.refusal(e);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    <R> R ask(Call call, Function<Admin, KafkaFuture<R>> question) {
        return withAdmin(call, admin -> result(question.apply(admin)));
    }

    <R> R withAdmin(Call call, Function<Admin, R> work) {
        return admins.use(call.caller(), work);
    }

    <R> R withRecords(Call call, Function<BoundedRanges, R> work) {
        return readers.use(call, work);
    }

    /** Whether the registry's topic exists. Asking the registry would create it. */
    boolean hasSchemas() {
        return node.hasTopic(RegistrySettings.TOPIC);
    }

    /** Works with the offsets of those partitions whose leader answers. */
    <R> R read(Call call, String topic, List<ClusterFacts.Partition> partitions, Function<LogRanges, R> work) {
        List<TopicPartition> online = partitions.stream()
                .filter(ClusterFacts.Partition::online)
                .map(one -> new TopicPartition(topic, one.id()))
                .toList();
        return withAdmin(call, admin -> work.apply(LogRanges.of(OffsetLookup.of(admin), online)));
    }

    ClusterFacts.Topic topic(String name) {
        return node.facts().topic(name).orElseThrow(() -> HttpError.of(404, "Topic " + name + " does not exist"));
    }

    /** One partition of a topic, or all. */
    List<ClusterFacts.Partition> partitions(String topic, Optional<Long> number) {
        List<ClusterFacts.Partition> all = topic(topic).partitions();
        if (number.isEmpty()) {
            return all;
        }
        if (number.get() < 0 || number.get() >= all.size()) {
            throw HttpError.of(400, "Topic " + topic + " has the partitions 0 to " + (all.size() - 1));
        }
        return List.of(all.get(number.get().intValue()));
    }

    List<ClusterFacts.Topic> visibleTopics(Call call) {
        return node.facts().topics().stream()
                .filter(topic -> sees(call, topic.name()))
                .toList();
    }

    static boolean sees(Call call, String topic) {
        return call.rights().may(AclOperation.DESCRIBE, AclResource.topic(topic));
    }

    @Override
    public void close() {
        List.of(clientCalls, recordCalls, monitorCalls, localCalls).forEach(CallPool::close);
        readers.close();
        admins.close();
    }
}
