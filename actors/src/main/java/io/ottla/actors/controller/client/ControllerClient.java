package io.ottla.actors.controller.client;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.controller.state.ElectionDecisions;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.limits.logging.AuditLog;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.Uuid;

/**
 * The way from a node to the controller, wherever it runs. An answer that changed the metadata completes once this node's
 * own image shows it, so that a client which asks the same node next reads its own write.
 *
 * <p>Stages fail with {@link java.util.concurrent.TimeoutException} when no controller answers in time; the change may then
 * have happened or not.
 */
public final class ControllerClient {
    private final RequestSender sender;
    private final MetadataCache metadata;
    private volatile BiFunction<List<Uuid>, Duration, CompletionStage<?>> beforeDeletion =
            (_, _) -> CompletableFuture.completedFuture(true);

    /** A client of the controller behind this reference (a {@link ControllerProxy}). */
    public ControllerClient(ActorRef<Controller.Command> controller, ActorSystem<?> system, MetadataCache metadata) {
        this.sender = new RequestSender(controller, system);
        this.metadata = metadata;
    }

    /** Creates topics. */
    public CompletionStage<Controller.TopicsChanged> createTopics(
            List<Controller.NewTopic> topics, boolean validateOnly, Duration timeout) {
        return changeTopics(
                RequestBatches.ofNewTopics(topics),
                (batch, replyTo) -> new Controller.CreateTopics(batch, validateOnly, replyTo),
                timeout);
    }

    /** Creates topics that no request has named as new ones, and writes them to the audit log under who caused them. */
    public CompletionStage<Controller.TopicsChanged> createAutomatically(
            AuditLog.Author cause, List<Controller.NewTopic> topics, Duration timeout) {
        return createTopics(topics, false, timeout).whenComplete((changed, failure) -> {
            if (failure != null) {
                topics.forEach(topic -> AuditLog.mayHaveMade(cause, automatic(topic.name())));
            } else {
                changed.results()
                        .forEach(result -> AuditLog.answered(cause, result.error(), () -> automatic(result.key())));
            }
        });
    }

    private static AuditLog.Change automatic(String topic) {
        return new AuditLog.Change("CreateTopic", topic).with("automatic", true);
    }

    /** Deletes topics. */
    public CompletionStage<Controller.TopicsChanged> deleteTopics(List<Uuid> topicIds, Duration timeout) {
        return beforeDeletion
                .apply(topicIds, timeout.dividedBy(2))
                .handle((_, _) -> true)
                .thenCompose(_ -> deleteNow(topicIds, timeout));
    }

    /** Has deletions through this node wait for some work, which must end within the given time. They go on if it fails. */
    public void beforeDeletion(BiFunction<List<Uuid>, Duration, CompletionStage<?>> work) {
        beforeDeletion = work;
    }

    private CompletionStage<Controller.TopicsChanged> deleteNow(List<Uuid> topicIds, Duration timeout) {
        return changeTopics(RequestBatches.of(topicIds), Controller.DeleteTopics::new, timeout);
    }

    /** Adds partitions to topics. */
    public CompletionStage<Controller.TopicsChanged> createPartitions(
            List<Controller.MorePartitions> topics, boolean validateOnly, Duration timeout) {
        return changeTopics(
                RequestBatches.ofMorePartitions(topics),
                (batch, replyTo) -> new Controller.CreatePartitions(batch, validateOnly, replyTo),
                timeout);
    }

    /** Changes dynamic settings. */
    public CompletionStage<Controller.ConfigsAltered> alterConfigs(
            List<Controller.ConfigChange> changes, boolean validateOnly, Duration timeout) {
        return RequestBatches.all(
                        RequestBatches.ofConfigs(changes),
                        batch -> sender.<Controller.ConfigsAltered>untilAnswered(
                                replyTo -> new Controller.AlterConfigs(batch, validateOnly, replyTo), timeout))
                .thenApply(answers -> new Controller.ConfigsAltered(
                        joined(answers, Controller.ConfigsAltered::results),
                        last(answers, Controller.ConfigsAltered::sequenceNr)))
                .thenCompose(altered -> shown(altered.sequenceNr(), altered, timeout));
    }

    /** Changes users, tokens, quotas or ACLs, in this order. Each inner list is accepted or refused as a whole. */
    public CompletionStage<List<Controller.SecurityResult>> alterSecurity(
            List<List<SecurityEvent>> changes, boolean validateOnly, Duration timeout) {
        return RequestBatches.all(
                        RequestBatches.ofSecurity(changes),
                        batch -> sender.<Controller.SecurityAltered>untilAnswered(
                                replyTo -> new Controller.AlterSecurity(batch, validateOnly, replyTo), timeout))
                .thenCompose(answers -> shown(
                        last(answers, Controller.SecurityAltered::sequenceNr),
                        joined(answers, Controller.SecurityAltered::results),
                        timeout));
    }

    /** Changes the metadata of tiered storage, for this process of a broker. At most 200 changes fit into one request. */
    public CompletionStage<List<AlterTiers.Result>> alterTiers(
            int brokerId, long brokerEpoch, List<TierChange> changes, Duration timeout) {
        return sender.<AlterTiers.Altered>once(
                        replyTo -> new AlterTiers(brokerId, brokerEpoch, changes, replyTo), timeout)
                .thenCompose(altered -> shown(altered.sequenceNr(), altered.results(), timeout));
    }

    /** Completes without an error once this node's metadata has everything that was committed before the call. */
    public CompletionStage<Controller.Changed> catchUp(Duration timeout) {
        return updateFeatures(List.of(), true, timeout);
    }

    /** Takes a block of producer ids. */
    public CompletionStage<Controller.ProducerIdsAllocated> allocateProducerIds(int brokerId, Duration timeout) {
        return sender.untilAnswered(replyTo -> new Controller.AllocateProducerIds(brokerId, replyTo), timeout);
    }

    /**
     * Elects leaders.
     *
     * @param partitions which, or empty for every partition that needs another leader
     */
    public CompletionStage<Controller.LeadersElected> electLeaders(
            Controller.Election kind, Optional<List<Controller.PartitionName>> partitions, Duration timeout) {
        List<Controller.PartitionName> wanted =
                partitions.orElseGet(() -> ElectionDecisions.needed(metadata.image(), kind));
        return RequestBatches.all(
                        RequestBatches.of(wanted),
                        batch -> sender.<Controller.LeadersElected>untilAnswered(
                                replyTo -> new Controller.ElectLeaders(kind, batch, replyTo), timeout))
                .thenApply(answers -> new Controller.LeadersElected(
                        joined(answers, Controller.LeadersElected::results),
                        last(answers, Controller.LeadersElected::sequenceNr)))
                .thenCompose(elected -> shown(elected.sequenceNr(), elected, timeout));
    }

    /** Begins, replaces and cancels reassignments. */
    public CompletionStage<Controller.PartitionsReassigned> reassignPartitions(
            List<Controller.Reassignment> wanted, boolean replicationFactorMayChange, Duration timeout) {
        return RequestBatches.all(
                        RequestBatches.of(wanted),
                        batch -> sender.<Controller.PartitionsReassigned>untilAnswered(
                                replyTo ->
                                        new Controller.ReassignPartitions(batch, replicationFactorMayChange, replyTo),
                                timeout))
                .thenApply(answers -> new Controller.PartitionsReassigned(
                        joined(answers, Controller.PartitionsReassigned::results),
                        last(answers, Controller.PartitionsReassigned::sequenceNr)))
                .thenCompose(reassigned -> shown(reassigned.sequenceNr(), reassigned, timeout));
    }

    /** Asks for the balancer's plan and progress. */
    public CompletionStage<Controller.BalanceDescribed> describeBalance(Duration timeout) {
        return sender.untilAnswered(Controller.DescribeBalance::new, timeout);
    }

    /** Forgets a broker. */
    public CompletionStage<Controller.Changed> unregisterBroker(int brokerId, Duration timeout) {
        return change(replyTo -> new Controller.UnregisterBroker(brokerId, replyTo), timeout);
    }

    /** Sets levels of features. */
    public CompletionStage<Controller.Changed> updateFeatures(
            List<Controller.FeatureUpdate> updates, boolean validateOnly, Duration timeout) {
        return change(replyTo -> new Controller.UpdateFeatures(updates, validateOnly, replyTo), timeout);
    }

    private CompletionStage<Controller.Changed> change(
            akka.japi.function.Function<ActorRef<Controller.Changed>, Controller.Request> request, Duration timeout) {
        return sender.untilAnswered(request, timeout)
                .thenCompose(changed -> shown(changed.sequenceNr(), changed, timeout));
    }

    private static <A, R> List<R> joined(List<A> answers, Function<A, List<R>> results) {
        return answers.stream()
                .flatMap(answer -> results.apply(answer).stream())
                .toList();
    }

    private static <A> long last(List<A> answers, ToLongFunction<A> sequenceNr) {
        return answers.stream().mapToLong(sequenceNr).max().orElse(0);
    }

    /** A node that has lost the controller's updates would wait for ever. */
    private <T> CompletionStage<T> shown(long sequenceNr, T answer, Duration timeout) {
        return metadata.reached(sequenceNr, answer).orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private interface TopicRequest<Q> {
        Controller.Request of(List<Q> batch, ActorRef<Controller.TopicsChanged> replyTo);
    }

    private <Q> CompletionStage<Controller.TopicsChanged> changeTopics(
            List<List<Q>> batches, TopicRequest<Q> request, Duration timeout) {
        return RequestBatches.all(
                        batches,
                        batch -> sender.<Controller.TopicsChanged>untilAnswered(
                                replyTo -> request.of(batch, replyTo), timeout))
                .thenApply(answers -> new Controller.TopicsChanged(
                        joined(answers, Controller.TopicsChanged::results),
                        last(answers, Controller.TopicsChanged::sequenceNr)))
                .thenCompose(changed -> shown(changed.sequenceNr(), changed, timeout));
    }
}
