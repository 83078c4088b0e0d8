package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.parts.stall.Stall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusBoardTest {
    private static final Unit TASK = new Unit("c", 0);
    private static final Status RUNNING = Status.of(Status.State.RUNNING, null);

    private final StatusState topic = new StatusState();
    private final Placement placement = new Placement("a", 10);
    private final StatusBoard board = new StatusBoard("a", 60_000, topic, placement);

    @Test
    void onlyProgressEndsTheStallOfARestartLoop() {
        own("a");
        report(RUNNING, 5, 5, 0);
        report(Status.of(Status.State.FAILED, "refused"), 5, 5, 1_000);
        assertThat(report(RUNNING, 5, 5, 59_999)).isEmpty();
        assertThat(report(RUNNING, 0, 0, 60_000)).contains(new Stall(0, "it has failed: refused"));
        assertThat(report(RUNNING, 1, 1, 61_000)).isEmpty();
    }

    @Test
    void commitsMayStandStillForOneIntervalMore() {
        own("a");
        report(RUNNING, 1, 1, 0);
        assertThat(report(RUNNING, 2, 1, 69_999)).isEmpty();
        assertThat(report(RUNNING, 3, 1, 70_000).orElseThrow().reason()).contains("offsets stand still");
        assertThat(report(RUNNING, 4, 2, 71_000)).isEmpty();
    }

    @Test
    void aRestartLoopThatWritesAgainHasItsFailureAsTheReason() {
        own("a");
        report(Status.of(Status.State.FAILED, "refused"), 1, 0, 0);
        assertThat(report(RUNNING, 2, 0, 70_000)).contains(new Stall(0, "it has failed: refused"));
    }

    @Test
    void aStatusShowsItsNodesAddress() {
        String name = NodeName.of("cluster", 1, "first", "host:8080");
        Placement own = new Placement(name, 10);
        own.apply(0, own.heartbeat());
        own.apply(
                1,
                new Entry(
                        "owner-" + TASK.key(),
                        ConnectJson.object().put("node", name).put("next", name)));
        Map<Unit, Status> local = Map.of(TASK, running(Map.of()));

        Entry alone = topic.updates(name, local, own, 0).get(0);
        topic.apply(alone);

        assertThat(alone.value().path("worker_id").asText()).isEqualTo("host:8080");
        assertThat(topic.updates(name, local, own, 0)).isEmpty();
    }

    @Test
    void aSilentWorkerStallsItsTasksAndMakesTheirLagUnknown() {
        own("a");
        var report = new StatusBoard.Local(running(Map.of("lag", "0")), activity(1, 1, 0));
        List.of(0L, 60_000L).forEach(now -> board.update(List.of(TASK), Map.of(TASK, report), Optional.empty(), now));
        assertThat(stall().orElseThrow().reason()).contains("does not answer");
        assertThat(board.status(TASK, 0).status().progress()).doesNotContainKey("lag");
    }

    @Test
    void aTaskWithoutAnOwnerIsStalled() {
        List.of(0L, 60_000L).forEach(now -> board.update(List.of(TASK), Map.of(), Optional.empty(), now));
        assertThat(stall()).contains(new Stall(0, "no live node owns it"));
    }

    @Test
    void aSuspendedNodeShowsNoOldStatus() {
        own("a");
        publish(RUNNING, 0);
        List.of(0L, 60_000L).forEach(now -> board.update(List.of(TASK), Map.of(), Optional.of("suspended"), now));
        assertThat(board.status(TASK, 0).status().state()).isEqualTo(Status.State.UNASSIGNED);
        assertThat(stall()).contains(new Stall(0, "suspended"));
    }

    @Test
    void aStallMovesWithItsTask() {
        own("b");
        topic.apply(new Entry(
                "status-task-c-0",
                RUNNING.json("b")
                        .set(
                                "progress",
                                ConnectJson.tree(
                                        RUNNING.with(new Stall(7, "blocked")).progress()))));
        board.update(List.of(TASK), Map.of(), Optional.empty(), 70_000);
        assertThat(stall()).contains(new Stall(7, "blocked"));
        own("a");
        assertThat(report(RUNNING, 0, 0, 71_000)).contains(new Stall(7, "blocked"));
        assertThat(report(RUNNING, 1, 1, 72_000)).isEmpty();
    }

    @Test
    void anIdleTaskWritesNothingAndReadersAgeItsLastRecord() {
        own("a");
        assertThat(publish(idle("100", "0"), 1_000)).hasSize(1);
        assertThat(publish(idle("9100", "8000"), 10_000)).isEmpty();
        assertThat(topic.of(TASK, Optional.of("a"), 10_000).status().progress())
                .containsEntry("last_record_age_ms", "9100");
    }

    private static Status idle(String ageMs, String pollMs) {
        return running(Map.of(
                "last_record_age_ms",
                ageMs,
                "plugin_call",
                "poll",
                "plugin_call_ms",
                pollMs,
                "plugin_total_ms",
                ageMs));
    }

    private static Status running(Map<String, String> progress) {
        return new Status(Status.State.RUNNING, null, "1", progress);
    }

    private List<Entry> publish(Status status, long nowMs) {
        List<Entry> entries = topic.updates("a", Map.of(TASK, status), placement, nowMs);
        entries.forEach(topic::apply);
        return entries;
    }

    private void own(String node) {
        placement.apply(0, new Placement(node, 10).heartbeat());
        placement.apply(1, new Entry("owner-task-c-0", ConnectJson.tree(Map.of("node", node, "next", node))));
    }

    private Optional<Stall> report(Status status, long steps, long commitSteps, long nowMs) {
        board.update(
                List.of(TASK),
                Map.of(TASK, new StatusBoard.Local(status, activity(steps, commitSteps, nowMs))),
                Optional.empty(),
                nowMs);
        return stall();
    }

    private static Activity activity(long steps, long commitSteps, long nowMs) {
        return new Activity(nowMs, steps, null, "starting", commitSteps, null, 10_000);
    }

    private Optional<Stall> stall() {
        return board.status(TASK, 0).status().stall();
    }
}
