package io.ottla.coordinators.group.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Turns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A group whose log stands still for longer than its members' sessions last, because replicas are missing. */
class StandstillTest {
    private static final int SESSION_MS = 10_000;

    private final List<Turns.Write> log = new ArrayList<>();
    private final Group group = new Group(TestGroup.ID, TestGroup.LIMITS, TestGroups.CONTEXT, TestGroups.NO_OTHERS);
    private final Turns turns = new Turns(group, new HeldLog(), 5_000);
    private long nowMs = 1_000_000;

    @Test
    void keepsTheMembersWhoGoOnWithHeartbeats() {
        group.start(now());
        String member = join();
        Asked<SyncResult> synced = new Asked<>();
        tell(new GroupCommand.Sync(
                TestGroup.ID, member, Optional.empty(), 1, Optional.empty(), Optional.empty(), Map.of(), synced));
        assertThat(log).hasSize(1);

        List<Asked<Errors>> heartbeats = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            nowMs += 3_000;
            heartbeats.add(heartbeat(member));
            turns.timePassed(now());
        }
        turns.committed(log.get(0).writeId(), now());

        assertThat(synced.get().error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(heartbeats.get(0).get()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(heartbeats.get(9).get()).isEqualTo(Errors.NONE);
        assertThat(group.phase()).isEqualTo(GroupPhase.STABLE);
    }

    private String join() {
        Asked<JoinResult> joined = new Asked<>();
        tell(new GroupCommand.Join(
                TestGroup.ID,
                "",
                "member",
                Optional.empty(),
                "client",
                "/127.0.0.1",
                SESSION_MS,
                60_000,
                "consumer",
                List.of(TestGroup.subscribed("range", "orders")),
                false,
                false,
                "",
                joined));
        return joined.get().memberId();
    }

    private Asked<Errors> heartbeat(String member) {
        Asked<Errors> asked = new Asked<>();
        tell(new GroupCommand.Heartbeat(TestGroup.ID, member, Optional.empty(), 1, asked));
        return asked;
    }

    private void tell(GroupCommand command) {
        turns.execute(command, now());
    }

    private Moment now() {
        return new Moment(1_700_000_000_000L + nowMs, nowMs);
    }

    private final class HeldLog implements Turns.Host {
        @Override
        public void append(Turns.Write write) {
            log.add(write);
        }

        @Override
        public void beforeAnswers() {}

        @Override
        public void failed(RuntimeException failure) {
            throw failure;
        }
    }
}
