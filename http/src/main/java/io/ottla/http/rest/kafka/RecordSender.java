package io.ottla.http.rest.kafka;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.parts.ContractPreview;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Right;
import io.ottla.web.endpoint.Rights;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.acl.AclOperation;

/** Hands records to the shared producers, on threads that do nothing else. */
public final class RecordSender {
    /** The dispatcher of {@link #blocking()}. */
    public static final String DISPATCHER = "ottla.http.produce-dispatcher";

    private final KafkaClients kafka;
    private final TopicQuotas quotas;
    private final String principal;
    private final TopicDirectory topics;
    private final Executor blocking;
    private final ContractPreview.Judge contracts;

    /** A sender with the proxy's own clients. */
    public RecordSender(
            KafkaClients kafka, TopicDirectory topics, ContractPreview.Judge contracts, ActorSystem<?> system) {
        this.contracts = contracts;
        this.kafka = kafka;
        this.principal = Rights.ALL.principal();
        this.topics = topics;
        this.blocking = system.dispatchers().lookup(DispatcherSelector.fromConfig(DISPATCHER));
        this.quotas = new TopicQuotas(KafkaClients.BUFFER_BYTES / 8, SendDeadline.TIME, blocking);
    }

    /** A sender with a caller's clients. */
    public RecordSender(RecordSender shared, KafkaClients caller, String principal) {
        this.principal = principal;
        this.kafka = caller;
        this.topics = new TopicDirectory(caller, Clock.systemUTC());
        this.blocking = shared.blocking;
        this.quotas = shared.quotas;
        this.contracts = shared.contracts;
    }

    /** Where {@link InOrder#send} may be called: threads that may block. */
    public Executor blocking() {
        return blocking;
    }

    /** Callers of {@link InOrder#send} wait here for their turn. */
    public TopicQuotas.OfUser quotas() {
        return quotas.of(principal);
    }

    /** The topics that records go to. */
    public TopicDirectory topics() {
        return topics;
    }

    /** Sends one record; may block, see {@link #blocking()}. The stage is completed on the producer's own thread. */
    public interface InOrder {
        CompletionStage<RecordMetadata> send(ProducerRecord<byte[], byte[]> record);
    }

    /** A sender for one request or stream, whose records keep their order. */
    public InOrder inOrder() {
        ProducerLanes.Sequence sequence = new ProducerLanes.Sequence();
        return record -> send(record, sequence);
    }

    private CompletionStage<RecordMetadata> send(
            ProducerRecord<byte[], byte[]> record, ProducerLanes.Sequence sequence) {
        CompletableFuture<RecordMetadata> sent = new CompletableFuture<>();
        topics.writing(record.topic(), sent);
        try {
            // Calls share batches, and sending the good records of a refused one again would change their order.
            contracts.refusal(principal, ClientPair.PRODUCER_ID, record).ifPresent(why -> {
                throw new InvalidRecordException(why);
            });
            ClientPair clients = kafka.producing();
            int lane = clients.lanes().enter(sequence);
            sent.whenComplete((metadata, failure) -> clients.lanes().leave(sequence));
            clients.producer(lane).send(record, (metadata, failure) -> {
                if (failure == null) {
                    sent.complete(metadata);
                } else {
                    kafka.reach().suspect(failure);
                    sent.completeExceptionally(failure);
                }
            });
        } catch (RuntimeException refused) {
            sent.completeExceptionally(refused);
        }
        return sent;
    }

    /** Requires WRITE on the path's topic before a schema is registered or the topic is created. */
    public static List<Endpoint> needingWrite(List<Endpoint> endpoints) {
        Right write = Right.to(AclOperation.WRITE, call -> AclResource.topic(call.parameter("topic_name")));
        return endpoints.stream().map(endpoint -> endpoint.needs(write)).toList();
    }
}
