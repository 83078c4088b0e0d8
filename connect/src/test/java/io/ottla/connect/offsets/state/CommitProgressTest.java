package io.ottla.connect.offsets.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What the stall rule learns about commits. */
class CommitProgressTest {
    @Test
    void aRewindAfterAFailedFlushCommitsNothing() {
        SinkProgress<String> progress = new SinkProgress<>();
        progress.startAt("p", 0);
        progress.accept("p", 9);
        progress.deliver("p", 10);
        progress.rewind().forEach(progress::startAt);
        assertThat(progress.isCommitted()).isFalse();

        progress.commit("p", 10);
        assertThat(progress.isCommitted()).isTrue();
    }

    @Test
    void aSourcePartitionThatFlowsHidesNoOther() {
        SourceProgress<String, Integer> progress = new SourceProgress<>();
        var flowing = progress.submit("flowing", 0);
        var stuck = progress.submit("stuck", 0);
        assertThat(progress.overdue()).isEmpty();

        progress.acknowledge(flowing);
        progress.submit("flowing", 1);
        assertThat(progress.overdue()).isEmpty();
        assertThat(progress.overdue()).contains(stuck);

        progress.acknowledge(stuck);
        assertThat(progress.overdue()).isEmpty();
    }
}
