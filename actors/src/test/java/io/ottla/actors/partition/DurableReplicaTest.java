package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.FollowerFetch;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.storage.Fixture;
import io.ottla.storage.LogView;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a durable replica has answered survives a power failure. */
class DurableReplicaTest {
    private static final LogConfig DURABLE =
            LogConfig.builder().flushMessages(1).build();
    private static final List<Integer> ALONE = List.of(1);
    private static final List<Integer> BOTH = List.of(1, 2);

    private final InMemoryDisk disk = new InMemoryDisk();
    private final List<Object> answers = new ArrayList<>();

    private LogView afterPowerFailure() {
        disk.powerGone();
        return Fixture.open(Fixture.directory(disk), DURABLE).view();
    }

    private ScriptedReplica leaderOfThreeRecords(LogConfig config) {
        ScriptedReplica replica = new ScriptedReplica(disk, config);
        replica.tell(new Partition.Lead(Images.of(1, 1, 1, ALONE, ALONE)));
        replica.tell(Partition.Append.ofCoordinator(Fixture.batch("a", "b", "c"), (short) 1, 1, answer -> {}));
        replica.pass(100);
        return replica;
    }

    @Test
    void aLeaderAnswersADeletionWhenItsDiskHasTheNewStart() {
        ScriptedReplica replica = leaderOfThreeRecords(DURABLE);

        replica.tell(new Partition.DeleteRecords(2, Duration.ofSeconds(30), answers::add));
        assertThat(answers).isEmpty();
        replica.pass(ScriptedReplica.JOB_MS);

        assertThat(answers).containsExactly(new Partition.RecordsDeleted(Errors.NONE, 2));
        assertThat(afterPowerFailure().logStartOffset()).isEqualTo(2);
    }

    @Test
    void aFollowerReportsANewStartWhenItsDiskHasIt() {
        ScriptedReplica replica = leaderOfThreeRecords(DURABLE);
        replica.tell(new Partition.Follow(Images.of(2, 2, 2, BOTH, BOTH)));
        replica.fetches.clear();

        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, MemoryRecords.EMPTY, 3, 2));
        assertThat(replica.fetches).isEmpty();
        replica.pass(ScriptedReplica.JOB_MS);

        assertThat(replica.fetches).extracting(FetchFrom::logStartOffset).containsExactly(2L);
        assertThat(afterPowerFailure().logStartOffset()).isEqualTo(2);
    }

    @Test
    void aFollowerJoinsOnlyOnceItHasDeletedWhatItsLeaderHas() {
        ScriptedReplica replica = leaderOfThreeRecords(DURABLE);
        replica.tell(new Partition.DeleteRecords(2, Duration.ofSeconds(30), answers::add));
        replica.tell(new Partition.Lead(Images.of(1, 1, 2, BOTH, ALONE)));

        replica.tell(new Partition.FollowerFetched(1, new FollowerFetch(2, 7, 1, 3, 0, 3)));
        assertThat(replica.proposals).isEmpty();
        replica.tell(new Partition.FollowerFetched(1, new FollowerFetch(2, 7, 1, 3, 2, 3)));

        assertThat(replica.proposals).hasSize(1);
    }

    @Test
    void theTargetOfAMoveForcesItsCopyBeforeItCanJoin() {
        ScriptedReplica replica = new ScriptedReplica(disk, LogConfig.DEFAULT);
        replica.tell(new Partition.Follow(Images.movingToNodeOne(1)));
        replica.pass(ScriptedReplica.JOB_MS);

        send(replica, 0, 2);
        assertThat(replica.fetches).extracting(FetchFrom::offset).containsExactly(0L, 1L);
        send(replica, 1, 2);
        assertThat(replica.fetches).hasSize(2);
        replica.pass(ScriptedReplica.JOB_MS);
        send(replica, 2, 3);

        assertThat(replica.fetches).extracting(FetchFrom::offset).containsExactly(0L, 1L, 2L, 3L);
        assertThat(afterPowerFailure().logEndOffset()).isEqualTo(2);
    }

    @Test
    void theTargetOfAMoveForcesAgainAfterAPauseAndUnderAnotherLeader() {
        ScriptedReplica replica = new ScriptedReplica(disk, LogConfig.DEFAULT);
        replica.tell(new Partition.Follow(Images.movingToNodeOne(1)));
        replica.pass(ScriptedReplica.JOB_MS);
        send(replica, 0, 1);
        replica.pass(60_000);

        send(replica, 1, 2);
        assertThat(replica.fetches).extracting(FetchFrom::offset).containsExactly(0L, 1L);
        replica.pass(ScriptedReplica.JOB_MS);
        send(replica, 2, 3);
        replica.tell(new Partition.Follow(Images.movingToNodeOne(2)));
        assertThat(replica.fetches).isEmpty();
        replica.pass(ScriptedReplica.JOB_MS);

        assertThat(replica.fetches).extracting(FetchFrom::offset).containsExactly(3L);
        assertThat(afterPowerFailure().logEndOffset()).isEqualTo(3);
    }

    private static void send(ScriptedReplica replica, long offset, long highWatermark) {
        MemoryRecords batch =
                MemoryRecords.withRecords(offset, Compression.NONE, 1, new SimpleRecord(Fixture.NOW, new byte[1]));
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, batch, highWatermark, 0));
    }

    @Test
    void anIdleLeaderThatBecomesDurableForcesWhatItHasAcknowledged() {
        ScriptedReplica replica = leaderOfThreeRecords(LogConfig.DEFAULT);

        replica.tell(new Partition.Configure(new PartitionActor.Settings(DURABLE, new ReplicationRules(1, 30_000))));
        replica.pass(ScriptedReplica.JOB_MS);

        assertThat(afterPowerFailure().logEndOffset()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "ottla-registry-_schemas, true",
        "connect-cluster-a, true",
        "ottla-scheduler-due-0, true",
        "payments, false",
        "c, false"
    })
    void theTransactionLogWaitsForItsDiskOnlyForTheServices(String id, boolean waits) {
        TopicPartition partition = new TopicPartition(Topic.TRANSACTION_STATE_TOPIC_NAME, 0);
        ScriptedReplica leader = new ScriptedReplica(disk, LogConfig.DEFAULT, partition);
        ScriptedReplica follower = new ScriptedReplica(new InMemoryDisk(), LogConfig.DEFAULT, partition);
        leader.tell(new Partition.Lead(Images.of(1, 1, 1, ALONE, ALONE)));
        follower.tell(new Partition.Follow(Images.of(2, 1, 1, BOTH, BOTH)));
        follower.fetches.clear();

        leader.tell(Partition.Append.ofCoordinator(stateOf(id), (short) -1, 1, answers::add));
        follower.tell(new Partition.FromLeader(follower, Errors.NONE, null, stateOf(id), 0, 0));

        assertThat(answers).hasSize(waits ? 0 : 1);
        assertThat(follower.fetches).hasSize(waits ? 0 : 1);
        List.of(leader, follower).forEach(replica -> replica.pass(ScriptedReplica.JOB_MS));
        assertThat(answers).hasSize(1);
        assertThat(follower.fetches).hasSize(1);
    }

    private static MemoryRecords stateOf(String id) {
        byte[] key = ByteBuffer.allocate(4 + id.length())
                .putInt(id.length())
                .put(id.getBytes(StandardCharsets.UTF_8))
                .array();
        return MemoryRecords.withRecords(0, Compression.NONE, 1, new SimpleRecord(Fixture.NOW, key, new byte[1]));
    }
}
