package io.ottla.streams.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LeaseTest {
    @Test
    void aLeaseEndsWithoutPollsOrHeartbeats() {
        Lease lease = new Lease(Map.of("session.timeout.ms", 6000, "max.poll.interval.ms", "9000"));
        lease.polled(1000, 0);

        assertThat(lease.valid(9999, 5000, 8)).isTrue();
        assertThat(lease.valid(10_000, 0, 18)).isFalse();
        assertThat(lease.valid(1000, 6000, 0)).isFalse();
    }

    @Test
    void aLapseThatWasSeenOutlastsTheAnswersBeforeTheNextPoll() {
        Lease lease = new Lease(Map.of("session.timeout.ms", 6000));
        lease.polled(1000, 7);

        assertThat(lease.valid(11_000, 0, 8)).isFalse();
        lease.polled(11_050, 9);
        assertThat(lease.valid(11_050, 0, 9)).isFalse();
    }

    @Test
    void afterAFreezeItTakesTwoAnswersToRenewALease() {
        Lease lease = new Lease(Map.of("session.timeout.ms", 6000));
        lease.polled(1000, 7);

        assertThat(lease.valid(11_000, 0, 7)).isFalse();
        lease.polled(11_000, 7);
        assertThat(lease.valid(11_001, 0, 8)).isFalse();
        assertThat(lease.valid(11_500, 0, 9)).isTrue();
    }
}
