package io.ottla.actors.partition;

import static io.ottla.actors.partition.ReplicaRig.BOTH;
import static io.ottla.actors.partition.ReplicaRig.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.partition.state.IsrChange;
import io.ottla.actors.time.Uptime;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A leader whose disk fills up after the first record. */
class FullLeaderTest {
    private static final long ROOMY = 1L << 30;

    private final ReplicaRig rig = new ReplicaRig(1);

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void takesNoMoreRecordsAndHandsOverToTheFollowerThatHasAll() throws Exception {
        fillUp(BOTH);

        rig.fetched(0, 1);

        assertThat(rig.nextProposal().isr()).containsExactly(new IsrChange.InSync(2, 7));
        rig.disk.setCapacity(ROOMY);
        assertThat(append(1)).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void writesAgainIfTheControllerRefusesTheHandOver() throws Exception {
        fillUp(BOTH);
        rig.fetched(0, 1);

        rig.handle.tell(new Partition.IsrAnswered(rig.nextProposal(), Errors.INVALID_REQUEST));

        rig.disk.setCapacity(ROOMY);
        assertThat(append(1)).isEqualTo(Errors.NONE);
    }

    @Test
    void theLastReplicaInSyncWritesAsSoonAsItCan() throws Exception {
        fillUp(List.of(1));
        FullDisks disks = rig.registry.fullDisks();
        assertThat(disks.directories()).containsExactly(Path.of("/logs"));

        rig.disk.setCapacity(ROOMY);

        assertThat(append(1)).isEqualTo(Errors.NONE);
        assertThat(rig.proposals).isEmpty();
        disks.measure(Uptime.ms() + 60_000);
        await().until(() -> disks.directories().isEmpty());
    }

    private void fillUp(List<Integer> isr) throws Exception {
        rig.lead(0, isr);
        assertThat(append(0)).isEqualTo(Errors.NONE);
        rig.disk.setCapacity(rig.disk.usedBytes());
        assertThat(append(1)).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    private Errors append(int sequence) throws Exception {
        return error(rig.append(sequence, 1, Partition.Append.NO_DEADLINE));
    }
}
