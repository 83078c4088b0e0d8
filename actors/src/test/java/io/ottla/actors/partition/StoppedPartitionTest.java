package io.ottla.actors.partition;

import static io.ottla.actors.partition.Partition.Append.NO_DEADLINE;
import static io.ottla.actors.partition.ReplicaRig.BOTH;
import static io.ottla.actors.partition.ReplicaRig.error;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each append holds its request's buffer, so it must be answered also when the node stops the actor without closing it. */
class StoppedPartitionTest {
    private final ReplicaRig rig = new ReplicaRig(1);

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void appendsInTheLogInTheMailboxAndAfterTheStopAreAnswered() throws Exception {
        rig.lead(0, BOTH);
        CompletableFuture<AppendReply> inTheLog = rig.append(0, -1, NO_DEADLINE);
        CompletableFuture<Boolean> busy = new CompletableFuture<>();
        CompletableFuture<Boolean> goOn = new CompletableFuture<>();
        rig.handle.tell(new Partition.DescribeProducers(described -> {
            busy.complete(true);
            goOn.join();
        }));
        busy.get(20, TimeUnit.SECONDS);
        CompletableFuture<AppendReply> inTheMailbox = rig.append(1, -1, NO_DEADLINE);

        rig.stopActor();
        goOn.complete(true);

        assertThat(error(inTheLog)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(error(inTheMailbox)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(error(rig.append(2, -1, NO_DEADLINE))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(rig.handle.view()).isNull();
    }
}
