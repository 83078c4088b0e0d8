package io.ottla.protocol.api.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.ShareDelivery;
import io.ottla.coordinators.delivery.state.AcknowledgementType;
import io.ottla.coordinators.delivery.state.LeaseAnswer;
import io.ottla.coordinators.delivery.state.LeaseCall;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.limits.conventions.OwnField;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.partition.Lookup;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.Errors;

/** One ShareAcknowledge with calls on the leases of one topic. It needs no session, so any node's REST proxy may send it. */
record LeaseExchange(ClusterView cluster, String principal, ShareAcknowledgeRequestData request) {
    private static final int MAX_CALLS = 2_000;
    private static final int CALL_BYTES = Long.BYTES + Integer.BYTES;
    private static final int ANSWER_BYTES = 1 + Integer.BYTES;

    /** The caller may read the group. The answer comes when every partition has stored its changes. */
    void start(Reply<ShareAcknowledgeResponseData> reply) {
        ShareAcknowledgeResponseData response = new ShareAcknowledgeResponseData();
        long calls = request.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(partition ->
                        Math.max(1, partition.acknowledgementBatches().size()))
                .sum();
        if (request.topics().size() != 1 || calls > MAX_CALLS) {
            reply.complete(response.setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage("Calls on leases must name one topic, and be at most " + MAX_CALLS + "."));
            return;
        }
        AcknowledgeTopic topic = request.topics().iterator().next();
        var answers = new ShareAcknowledgeTopicResponse().setTopicId(topic.topicId());
        response.responses().add(answers);
        Countdown countdown = new Countdown(topic.partitions().size(), () -> {
            count(topic, answers);
            reply.complete(response);
        });
        for (AcknowledgePartition partition : topic.partitions()) {
            PartitionData answer = new PartitionData().setPartitionIndex(partition.partitionIndex());
            answers.partitions().add(answer);
            decide(
                    new SharePartitionId(request.groupId(), topic.topicId(), partition.partitionIndex()),
                    partition,
                    leased -> {
                        answer.setErrorCode(leased.error().code());
                        if (leased.error() == Errors.NONE) {
                            OwnField.put(answer, bytes(leased.answers()));
                        }
                        countdown.came();
                    });
        }
    }

    /** Only workers' verdicts count as acknowledgements in the metrics. */
    private void count(AcknowledgeTopic topic, ShareAcknowledgeTopicResponse answers) {
        boolean hasVerdict = topic.partitions().stream()
                .flatMap(partition -> partition.acknowledgementBatches().stream())
                .flatMap(batch -> batch.acknowledgeTypes().stream())
                .anyMatch(type -> AcknowledgementType.of(type).isPresent());
        if (hasVerdict) {
            ShareTopicCount count = new ShareTopicCount();
            String name = cluster.image().topics().name(topic.topicId()).orElse("");
            answers.partitions().forEach(answer -> count.note(name, answer.errorCode()));
            count.countCarriedAcknowledgement(cluster.broker().shares());
        }
    }

    private void decide(SharePartitionId id, AcknowledgePartition partition, Reply<ShareDelivery.Leased> reply) {
        List<Optional<LeaseCall>> calls = partition.acknowledgementBatches().stream()
                .map(LeaseExchange::call)
                .toList();
        ShareDelivery shares = cluster.broker().shares();
        Lookup lookup = ShareTarget.leader(cluster, id);
        if (lookup instanceof Lookup.Refused refused) {
            reply.complete(new ShareDelivery.Leased(refused.error(), List.of()));
        } else if (calls.contains(Optional.<LeaseCall>empty())) {
            reply.complete(new ShareDelivery.Leased(Errors.INVALID_REQUEST, List.of()));
        } else {
            shares.lease(
                    principal,
                    id,
                    ((Lookup.Leader) lookup).handle(),
                    Objects.requireNonNull(request.memberId()),
                    calls.stream().map(Optional::orElseThrow).toList(),
                    reply);
        }
    }

    private static Optional<LeaseCall> call(AcknowledgementBatch batch) {
        Optional<LeaseCall.Kind> kind =
                batch.acknowledgeTypes().size() == 1 && batch.firstOffset() == batch.lastOffset()
                        ? LeaseCall.Kind.of(batch.acknowledgeTypes().get(0))
                        : Optional.empty();
        return kind.flatMap(known -> OwnField.of(batch, CALL_BYTES)
                        .map(in -> new LeaseCall(
                                known,
                                batch.firstOffset(),
                                in.getLong(),
                                in.getInt(),
                                StandardCharsets.UTF_8.decode(in).toString())))
                .filter(LeaseCall::isValid);
    }

    private static byte[] bytes(List<LeaseAnswer> answers) {
        byte[] bytes = new byte[ANSWER_BYTES * answers.size()];
        ByteBuffer out = ByteBuffer.wrap(bytes);
        answers.forEach(answer -> out.put(answer.status().code()).putInt(answer.leftMs()));
        return bytes;
    }
}
