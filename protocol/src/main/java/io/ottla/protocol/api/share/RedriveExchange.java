package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.ShareDelivery;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.limits.conventions.OwnField;
import io.ottla.limits.level.Capability;
import io.ottla.limits.logging.AuditLog;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.partition.Lookup;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.protocol.Errors;

/** One ShareAcknowledge with calls on the dead letters of one share partition. It needs no session. */
record RedriveExchange(ClusterView cluster, RequestContext context, List<SharePartitionId> named) {
    /** The caller may read the group. The answer comes when the share partition has stored its changes. */
    void start(ByteBuffer field, Reply<ShareAcknowledgeResponseData> reply) {
        List<LetterCall> calls = LetterCall.read(field).orElse(List.of());
        if (!cluster.image().allows(Capability.ORDERED_QUEUES)) {
            reply.complete(refusal(
                    Errors.UNSUPPORTED_VERSION,
                    Capability.ORDERED_QUEUES.neededBy("Redriving and dismissing dead letters")));
            return;
        } else if (named.size() != 1 || calls.isEmpty()) {
            reply.complete(refusal(
                    Errors.INVALID_REQUEST,
                    "Calls on dead letters must name one partition, and be 1 to " + LetterCall.MAX_CALLS + "."));
            return;
        }
        SharePartitionId id = named.getFirst();
        switch (ShareTarget.leader(cluster, id)) {
            case Lookup.Refused refused ->
                reply.complete(refusal(refused.error(), refused.error().message()));
            case Lookup.Leader leader -> {
                if (calls.stream().map(LetterCall::source).distinct().allMatch(source -> mayUse(id, source))) {
                    cluster.broker()
                            .shares()
                            .redrive(context.caller().principal().toString(), id, leader.handle(), calls, done -> {
                                audit(id, calls, done);
                                reply.complete(response(done));
                            });
                } else {
                    reply.complete(refusal(
                            Errors.TOPIC_AUTHORIZATION_FAILED,
                            "The letters must be in a dead-letter topic of the group that you may read."));
                }
            }
        }
    }

    /** The node reads a letter with its own rights. A topic of the caller's choice would let the caller write jobs, or read that topic. */
    private boolean mayUse(SharePartitionId id, HandledLetters.Source source) {
        String topic = cluster.image().topics().name(id.topicId()).orElse("");
        String letters = cluster.image().topics().name(source.topicId()).orElse("");
        return cluster.broker()
                        .shares()
                        .letterDepths()
                        .sources(id.group(), topic)
                        .contains(source)
                && cluster.allows(Operation.READ, Resource.topic(letters));
    }

    private void audit(SharePartitionId id, List<LetterCall> calls, ShareDelivery.Redriven done) {
        IntStream.range(0, done.error() == Errors.NONE ? calls.size() : 0)
                .filter(index -> done.answers().get(index) == LetterCall.Answer.DONE)
                .mapToObj(calls::get)
                .collect(Collectors.groupingBy(
                        call -> call.kind() == LetterCall.Kind.DISMISS ? "DismissLetters" : "RedriveLetters",
                        Collectors.counting()))
                .forEach((action, letters) -> AuditLog.made(
                        context.author(cluster.broker()),
                        new AuditLog.Change(action, id.group())
                                .with(
                                        "topic",
                                        cluster.image()
                                                .topics()
                                                .name(id.topicId())
                                                .orElse(""))
                                .with("partition", id.partition())
                                .with("letters", letters)));
    }

    private static ShareAcknowledgeResponseData response(ShareDelivery.Redriven done) {
        if (done.error() != Errors.NONE) {
            return refusal(done.error(), done.error().message());
        }
        return OwnField.put(new ShareAcknowledgeResponseData(), LetterCall.Answer.toBytes(done.answers()));
    }

    private static ShareAcknowledgeResponseData refusal(Errors error, String message) {
        return new ShareAcknowledgeResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }
}
