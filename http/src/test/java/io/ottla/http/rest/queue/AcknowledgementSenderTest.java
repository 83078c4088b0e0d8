package io.ottla.http.rest.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.http.rest.queue.state.Leases;
import io.ottla.http.rest.queue.state.Leases.Lease;
import io.ottla.http.rest.queue.state.Leases.Place;
import java.util.List;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class AcknowledgementSenderTest {
    private final Leases<MemberContext.Holder> leases = new Leases<>(holder -> {}, holder -> {});
    private final AcknowledgementSender acknowledgements = new AcknowledgementSender(
            new MemberContext(new QueueId("User:a", "g", "t"), "m", null, leases, refusal -> {}));

    @Test
    void aLateWorkerDoesNotFailThoseThatShareItsRequest() {
        AcknowledgementBatch punctual = sendVerdict(lease(8), AcknowledgeType.ACCEPT);
        AcknowledgementBatch late = sendVerdict(lease(7), AcknowledgeType.ACCEPT);

        assertThat(exchange(Errors.INVALID_RECORD_STATE)).containsExactly(7L, 8L);
        assertThat(exchange(Errors.INVALID_RECORD_STATE)).containsExactly(7L);
        assertThat(exchange(Errors.NONE)).containsExactly(8L);

        assertThat(late.result()).isCompletedExceptionally();
        assertThat(punctual.result()).isCompletedWithValue(0);
        assertThat(leases.isEmpty() && acknowledgements.isEmpty()).isTrue();
    }

    @Test
    void aReceiptThatIsSentTwiceAtOnceCountsOnce() {
        Lease lease = lease(7);
        AcknowledgementBatch first = sendVerdict(lease, AcknowledgeType.RELEASE);
        AcknowledgementBatch second = sendVerdict(lease, AcknowledgeType.ACCEPT);

        assertThat(exchange(Errors.NONE)).containsExactly(7L);

        assertThat(acknowledgements.next(Uuid.ONE_UUID, 0)).isEmpty();
        assertThat(first.result()).isCompletedWithValue(0);
        assertThat(second.result()).isCompletedExceptionally();
    }

    @Test
    void onlyAConfirmedRenewalProlongsALease() {
        Lease lease = lease(7);
        sendVerdict(lease, AcknowledgeType.RENEW);
        exchange(Errors.INVALID_RECORD_STATE);
        assertThat(leases.holder(lease, 99)).isPresent();
        assertThat(leases.holder(lease, 100)).isEmpty();

        AcknowledgementBatch renewal = sendVerdict(lease, AcknowledgeType.RENEW);
        exchange(Errors.NONE);

        assertThat(renewal.result()).isCompletedWithValue(1_000);
        leases.expire(999);
        assertThat(leases.isEmpty()).isFalse();
        leases.expire(1_000);
        assertThat(leases.isEmpty()).isTrue();
    }

    private Lease lease(long offset) {
        return leases.grant(new Place(0, offset), new MemberContext.Holder(null, null), 100);
    }

    private AcknowledgementBatch sendVerdict(Lease lease, AcknowledgeType type) {
        AcknowledgementBatch acknowledgement = AcknowledgementBatch.of(lease, type);
        acknowledgements.add(acknowledgement);
        return acknowledgement;
    }

    /** Answers the next request, and returns its offsets. */
    private List<Long> exchange(Errors error) {
        var sent = acknowledgements
                .next(Uuid.ONE_UUID, 0)
                .orElseThrow()
                .topics()
                .iterator()
                .next()
                .partitions()
                .iterator()
                .next();
        var response = new ShareAcknowledgeResponseData().setAcquisitionLockTimeoutMs(1_000);
        response.responses()
                .add(new ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse()
                        .setPartitions(
                                List.of(new ShareAcknowledgeResponseData.PartitionData().setErrorCode(error.code()))));
        acknowledgements.answered(response, 0);
        return sent.acknowledgementBatches().stream()
                .map(batch -> batch.firstOffset())
                .toList();
    }
}
