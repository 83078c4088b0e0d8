package io.ottla.actors.partition;

import static io.ottla.actors.partition.ReplicaRig.BOTH;
import static io.ottla.actors.partition.ReplicaRig.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.time.Uptime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a producer with several batches in flight is told while the ISR is below the minimum for a moment. */
class ShrinkingIsrTest {
    private static final List<Integer> ALONE = List.of(1);

    private final ReplicaRig rig = new ReplicaRig(2);

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void anAppendInTheLogWaitsUntilTheFollowerIsBack() throws Exception {
        rig.lead(0, BOTH);
        CompletableFuture<AppendReply> inTheLog = append(0);

        rig.lead(0, ALONE);
        assertThat(error(append(1))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(inTheLog).isNotDone();

        rig.fetched(0, 1);
        rig.lead(0, BOTH);
        assertThat(error(inTheLog)).isEqualTo(Errors.NONE);
    }

    /** The rig's followers may lag for an hour, and nothing tells its leader to check them. */
    @Test
    void anAppendWaitsOnlyBrieflyForAFollowerThatHangsOutsideTheIsr() throws Exception {
        try (ReplicaRig lenient = new ReplicaRig(1)) {
            lenient.lead(0, ALONE);
            lenient.fetched(0, 0);
            lenient.handle.tell(new Partition.IsrAnswered(lenient.nextProposal(), Errors.INELIGIBLE_REPLICA));

            assertThat(error(lenient.append(0, -1, Partition.Append.NO_DEADLINE)))
                    .isEqualTo(Errors.NONE);
        }
    }

    @Test
    void anAppendInTheLogTimesOutWithItsRequest() throws Exception {
        rig.lead(0, BOTH);
        CompletableFuture<AppendReply> inTheLog = rig.append(0, -1, Uptime.ms() + 500);

        rig.lead(0, ALONE);

        assertThat(error(inTheLog)).isEqualTo(Errors.REQUEST_TIMED_OUT);
    }

    @Test
    void anAppendThatWaitsIsRefusedWhenTheReplicaStopsLeading() throws Exception {
        rig.lead(0, BOTH);
        CompletableFuture<AppendReply> inTheLog = append(0);
        rig.lead(0, ALONE);

        rig.handle.tell(new Partition.StopLeading(0));

        assertThat(error(inTheLog)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void batchesInFlightBehindARefusedOneAreNotOutOfOrder() throws Exception {
        refuseTheSecondBatch();

        assertThat(error(append(2))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(error(append(3))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        assertStoredOnce(0, 4);
    }

    @Test
    void aProducerThatDropsTheRefusedBatchLearnsOfTheGap() throws Exception {
        refuseTheSecondBatch();

        assertThat(error(append(2))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(error(append(2))).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void aSecondBatchDoesNotOvertakeTheFirstThatCameBeforeTheElection() throws Exception {
        rig.follow(0);
        assertThat(error(append(0))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        rig.lead(1, BOTH);

        assertThat(error(rig.append(1, 1, Partition.Append.NO_DEADLINE))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        assertStoredOnce(1, 2);
    }

    private void refuseTheSecondBatch() throws Exception {
        rig.lead(0, BOTH);
        CompletableFuture<AppendReply> first = rig.append(0, -1, Uptime.ms());
        rig.lead(0, ALONE);
        assertThat(first).succeedsWithin(Duration.ofSeconds(20));
        assertThat(error(append(1))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        rig.lead(0, BOTH);
    }

    /** Sends all batches again. */
    private void assertStoredOnce(int leaderEpoch, int batches) throws Exception {
        for (int sequence = 0; sequence < batches; sequence++) {
            CompletableFuture<AppendReply> answer = append(sequence);
            rig.fetched(leaderEpoch, sequence + 1);
            assertThat(error(answer)).isEqualTo(Errors.NONE);
        }
        assertThat(rig.handle.view().log().logEndOffset()).isEqualTo(batches);
    }

    private CompletableFuture<AppendReply> append(int sequence) {
        return rig.append(sequence, -1, Uptime.ms() + 3_600_000);
    }
}
