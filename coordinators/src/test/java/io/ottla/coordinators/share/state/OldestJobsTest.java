package io.ottla.coordinators.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.share.state.OldestJobs.Job;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class OldestJobsTest {
    private static final Uuid JOBS = new Uuid(1, 1);

    @Test
    void theGroupThatIsFurthestBehindCountsInEachPartition() {
        OldestJobs oldest = of(2, at("a:b", 0, 7), at("a:b", 1, 90), at("c", 0, 50), at("c", 1, 20));

        assertThat(in(oldest, 0)).contains(new Job("a:b", 7));
        assertThat(in(oldest, 1)).contains(new Job("c", 20));
        assertThat(oldest.in(new TopicIdPartition(new Uuid(2, 2), 0, "other"))).isEmpty();
    }

    @Test
    void aGroupHasFinishedNothingWhereItHasNotFetched() {
        OldestJobs oldest = of(3, at("a", 0, 7), at("a", 1, StoredState.UNSET));

        assertThat(in(oldest, 1)).contains(new Job("a", 0));
        assertThat(in(oldest, 2)).as("a partition without a state").contains(new Job("a", 0));
        assertThat(in(oldest, 3)).as("a partition that was added since").contains(new Job("a", 0));
    }

    @Test
    void theStatesOfADeletedTopicKeepNothing() {
        assertThat(in(of(0, at("a", 0, 7)), 0)).isEmpty();
    }

    private static OldestJobs of(int partitions, QueueStart... starts) {
        return OldestJobs.of(List.of(starts), topic -> partitions);
    }

    private static QueueStart at(String group, int partition, long offset) {
        return new QueueStart(new SharePartitionId(group, JOBS, partition).key(), offset, true);
    }

    private static Optional<Job> in(OldestJobs oldest, int partition) {
        return oldest.in(new TopicIdPartition(JOBS, partition, "jobs"));
    }
}
