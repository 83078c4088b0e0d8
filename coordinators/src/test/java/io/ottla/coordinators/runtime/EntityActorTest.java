package io.ottla.coordinators.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ottla.actors.time.ClusterClock;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.group.state.CommittedOffset;
import io.ottla.coordinators.group.state.FetchedOffsets;
import io.ottla.coordinators.group.state.Group;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.coordinators.group.state.GroupLimits;
import io.ottla.coordinators.group.state.JoinProtocol;
import io.ottla.coordinators.group.state.JoinResult;
import io.ottla.coordinators.group.state.OffsetToCommit;
import io.ottla.coordinators.group.state.OffsetsAnswer;
import io.ottla.coordinators.group.state.SyncResult;
import io.ottla.coordinators.group.state.TestGroups;
import io.ottla.coordinators.group.state.consumer.HeartbeatAnswer;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.runtime.state.IdleEntity;
import io.ottla.limits.heap.Charge;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntityActorTest {
    private static final String ID = "group";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final GroupLimits LIMITS = new GroupLimits(1, 1_000_000, 100, 1_000, 0, 100, 1_000);

    private final HeapAccount heap = new HeapAccount(256 << 20);
    private final TestInbox<CoordinatorShard.Command> shard = TestInbox.create();
    private BehaviorTestKit<EntityActor.Command> actor =
            start(new Group(ID, LIMITS, TestGroups.CONTEXT, TestGroups.NO_OTHERS));

    /** The method of {@link #faultyGroup} that throws. */
    private String failingMethod = "";

    private boolean overloaded;

    @Test
    void answersACommitWhenItIsCommittedAndShowsItFromThenOn() {
        List<OffsetsAnswer> answers = new ArrayList<>();
        commit(5, answers);
        CoordinatorShard.Write write = nextWrite();
        assertThat(answers).isEmpty();
        assertThat(fetch(false).offsets()).isEmpty();

        actor.run(new EntityActor.Committed(write.writeId()));

        assertThat(answers).extracting(OffsetsAnswer::error).containsExactly(Errors.NONE);
        assertThat(fetch(false).offsets().get(ORDERS).offset()).isEqualTo(5);
    }

    @Test
    void letsCommitsOverlap() {
        List<OffsetsAnswer> answers = new ArrayList<>();
        commit(1, answers);
        commit(2, answers);
        CoordinatorShard.Write first = nextWrite();
        CoordinatorShard.Write second = nextWrite();

        actor.run(new EntityActor.Refused(first.writeId(), Errors.COORDINATOR_NOT_AVAILABLE));
        actor.run(new EntityActor.Committed(second.writeId()));

        assertThat(answers)
                .extracting(OffsetsAnswer::error)
                .containsExactly(Errors.COORDINATOR_NOT_AVAILABLE, Errors.NONE);
        assertThat(fetch(false).offsets().get(ORDERS).offset()).isEqualTo(2);
    }

    @Test
    void makesAStableFetchWaitForCommitsOnTheirWay() {
        commit(1, new ArrayList<>());
        CoordinatorShard.Write write = nextWrite();
        List<FetchedOffsets> fetched = new ArrayList<>();
        actor.run(execute(new GroupCommand.FetchOffsets(ID, Optional.empty(), true, fetched::add)));
        assertThat(fetched).isEmpty();

        actor.run(new EntityActor.Committed(write.writeId()));

        assertThat(fetched.get(0).offsets())
                .extractingByKey(ORDERS)
                .extracting(CommittedOffset::offset)
                .isEqualTo(1L);
    }

    @Test
    void deletesAGroupWithTheCommitsThatWereOnTheirWay() {
        commit(1, new ArrayList<>());
        CoordinatorShard.Write commit = nextWrite();
        List<Errors> deleted = new ArrayList<>();
        actor.run(execute(new GroupCommand.Delete(ID, deleted::add)));
        actor.run(new EntityActor.Committed(commit.writeId()));

        actor.run(new EntityActor.Committed(nextWrite().writeId()));

        assertThat(deleted).containsExactly(Errors.NONE);
        assertThat(fetch(true).offsets()).isEmpty();
        assertThat(shard.getAllReceived())
                .last()
                .isInstanceOfSatisfying(
                        CoordinatorShard.Idle.class,
                        idle -> assertThat(idle.form()).isSameAs(IdleEntity.NOTHING));
    }

    @Test
    void decidesNothingWhileAssignmentsAreOnTheirWay() {
        String member = join();
        List<SyncResult> synced = new ArrayList<>();
        sync(member, synced);
        CoordinatorShard.Write write = nextWrite();
        List<Errors> heartbeats = new ArrayList<>();
        actor.run(execute(new GroupCommand.Heartbeat(ID, member, Optional.empty(), 1, heartbeats::add)));
        assertThat(heartbeats).isEmpty();

        actor.run(new EntityActor.Committed(write.writeId()));

        assertThat(synced).extracting(SyncResult::error).containsExactly(Errors.NONE);
        assertThat(heartbeats).containsExactly(Errors.NONE);
    }

    @Test
    void answersEverybodyWhenTheTermIsOver() {
        String member = join();
        List<SyncResult> synced = new ArrayList<>();
        sync(member, synced);
        List<Errors> heartbeats = new ArrayList<>();
        actor.run(execute(new GroupCommand.Heartbeat(ID, member, Optional.empty(), 1, heartbeats::add)));

        actor.run(new EntityActor.Resign(Errors.NOT_COORDINATOR));

        assertThat(synced).extracting(SyncResult::error).containsExactly(Errors.NOT_COORDINATOR);
        assertThat(heartbeats).containsExactly(Errors.NOT_COORDINATOR);
        assertThat(actor.isAlive()).isFalse();
    }

    @Test
    void holdsABoundedNumberOfCommandsBack() {
        String member = join();
        sync(member, new ArrayList<>());
        List<Errors> heartbeats = new ArrayList<>();

        for (int i = 0; i < 10_001; i++) {
            actor.run(execute(new GroupCommand.Heartbeat(ID, member, Optional.empty(), 1, heartbeats::add)));
        }

        assertThat(heartbeats).containsExactly(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Test
    void saysWhenNothingIsLeftOfIt() {
        fetch(false);

        assertThat(shard.getAllReceived())
                .containsExactly(new CoordinatorShard.Idle(ID, actor.getRef(), 1, IdleEntity.NOTHING));
    }

    @Test
    void aShortHeapRefusesANewGroupForGoodAndOneThatExistsOnlyLaterAndRetriably() {
        List<OffsetsAnswer> answers = new ArrayList<>();
        Holder holder = Holder.of(HeapShare.GROUPS, null, ID);
        long free = heap.limit() - heap.held();
        heap.add(holder, free);
        commit(1, answers);
        heap.add(holder, -free);
        commit(1, answers);
        actor.run(new EntityActor.Committed(nextWrite().writeId()));

        heap.add(holder, free);
        actor.run(execute(commitTo(1, answers)));
        actor.run(new EntityActor.Committed(nextWrite().writeId()));
        heap.add(holder, free);
        actor.run(execute(commitTo(2, answers)));
        commit(2, answers);
        actor.run(new EntityActor.Committed(nextWrite().writeId()));

        assertThat(answers)
                .extracting(OffsetsAnswer::error)
                .containsExactly(
                        Errors.POLICY_VIOLATION,
                        Errors.NONE,
                        Errors.NONE,
                        Errors.COORDINATOR_LOAD_IN_PROGRESS,
                        Errors.NONE);
    }

    @Test
    void theFirstUserWhoHasLoggedInPaysAndAHeartbeatSaysWhyItIsRefused() {
        KafkaPrincipal alice = new KafkaPrincipal("User", "alice");
        for (KafkaPrincipal user : List.of(KafkaPrincipal.ANONYMOUS, alice, new KafkaPrincipal("User", "bob"))) {
            actor.run(new EntityActor.Execute(new UserCommand(user, commitTo(0, new ArrayList<>()))));
            actor.run(new EntityActor.Committed(nextWrite().writeId()));
        }

        assertThat(heap.largest(3))
                .extracting(holding -> holding.holder().name())
                .containsExactly("User:alice");
        assertThat(HeartbeatAnswer.failed(Errors.POLICY_VIOLATION).message().orElseThrow())
                .contains("heap is short", "OTTLA_HEAP_OPTS");
    }

    private static GroupCommand commitTo(int partition, List<OffsetsAnswer> answers) {
        OffsetToCommit offset =
                new OffsetToCommit(new TopicPartition("orders", partition), Uuid.ZERO_UUID, 1, -1, "", -1);
        return new GroupCommand.CommitOffsets(
                ID, "", Optional.empty(), -1, Optional.empty(), List.of(offset), answers::add);
    }

    @Test
    void answersEveryCommandAndReloadsTheShardWhenReplayThrows() {
        actor = start(faultyGroup());
        failingMethod = "replay";
        List<OffsetsAnswer> answers = new ArrayList<>();
        commit(1, answers);
        commit(2, answers);

        actor.run(new EntityActor.Committed(nextWrite().writeId()));
        commit(3, answers);

        assertThat(answers).hasSize(3).extracting(OffsetsAnswer::error).containsOnly(Errors.NOT_COORDINATOR);
        assertThat(shard.getAllReceived()).contains(CoordinatorShard.Resign.INSTANCE);
    }

    @Test
    void refusesCommandsWhenStartThrows() {
        failingMethod = "start";
        actor = start(faultyGroup());

        assertThat(fetch(false).error()).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(shard.getAllReceived()).containsExactly(CoordinatorShard.Resign.INSTANCE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"listing", "heardOf"})
    void keepsServingWhenAStepThatChangesNoDurableStateThrows(String method) {
        actor = start(faultyGroup());
        failingMethod = method;

        decidesNothingWhileAssignmentsAreOnTheirWay();
    }

    @Test
    void aNewGroupMayTryAgainWhileTheNodeHoldsTheShardsOfTwoOthers() {
        List<OffsetsAnswer> answers = new ArrayList<>();
        heap.add(new Holder(HeapShare.GROUPS, "others"), heap.heapBytes() / 4 * 3);

        overloaded = true;
        commit(1, answers);
        overloaded = false;
        commit(1, answers);

        assertThat(answers)
                .extracting(OffsetsAnswer::error)
                .containsExactly(Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.POLICY_VIOLATION);
    }

    private Entity faultyGroup() {
        Entity group = new Group(ID, LIMITS, TestGroups.CONTEXT, TestGroups.NO_OTHERS);
        return (Entity) Proxy.newProxyInstance(
                Entity.class.getClassLoader(), new Class<?>[] {Entity.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals(failingMethod)) {
                        throw new IllegalStateException("a fault in " + failingMethod);
                    }
                    return method.invoke(group, arguments);
                });
    }

    private BehaviorTestKit<EntityActor.Command> start(Entity entity) {
        return BehaviorTestKit.create(EntityActor.create(
                shard.getRef(),
                entity,
                new Charge(heap.tally(), Holder.of(HeapShare.GROUPS, null, ID)),
                () -> overloaded,
                () -> {},
                new Moments(new ClusterClock(Clock.systemUTC(), Uptime::ms), System::nanoTime),
                Duration.ofSeconds(5)));
    }

    private void commit(long offset, List<OffsetsAnswer> answers) {
        OffsetToCommit commit = new OffsetToCommit(ORDERS, Uuid.ZERO_UUID, offset, -1, "", -1);
        actor.run(execute(new GroupCommand.CommitOffsets(
                ID, "", Optional.empty(), -1, Optional.empty(), List.of(commit), answers::add)));
    }

    private FetchedOffsets fetch(boolean stable) {
        List<FetchedOffsets> fetched = new ArrayList<>();
        actor.run(execute(new GroupCommand.FetchOffsets(ID, Optional.empty(), stable, fetched::add)));
        return fetched.get(0);
    }

    /** A member of generation 1. */
    private String join() {
        List<JoinResult> joined = new ArrayList<>();
        actor.run(execute(new GroupCommand.Join(
                ID,
                "",
                "member",
                Optional.empty(),
                "client",
                "/127.0.0.1",
                10_000,
                10_000,
                "consumer",
                List.of(new JoinProtocol("range", Bytes.wrap(new byte[0]))),
                false,
                false,
                "",
                joined::add)));
        return joined.get(0).memberId();
    }

    private void sync(String member, List<SyncResult> answers) {
        actor.run(execute(new GroupCommand.Sync(
                ID, member, Optional.empty(), 1, Optional.empty(), Optional.empty(), Map.of(), answers::add)));
    }

    private CoordinatorShard.Write nextWrite() {
        while (true) {
            CoordinatorShard.Command received = shard.receiveMessage();
            if (received instanceof CoordinatorShard.Write write) {
                return write;
            }
        }
    }

    private static EntityActor.Execute execute(GroupCommand command) {
        return new EntityActor.Execute(command);
    }
}
