package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.health.ReplicaWork;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.storage.Arrivals;
import io.ottla.storage.Fixture;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a replica gives up a damaged log (safety rules R11 and R12). Each of the log's three records has its own segment. */
class DamagedFollowerTest {
    private static final List<Integer> BOTH = List.of(1, 2);
    private static final LogConfig CONFIG =
            LogConfig.builder().segmentBytes(100).build();
    private static final LogConfig COMPACTED =
            CONFIG.toBuilder().cleanupPolicy(Set.of(CleanupPolicy.COMPACT)).build();

    private static final LogConfig KEEPS_DELETIONS =
            COMPACTED.toBuilder().deleteRetentionMs(Long.MAX_VALUE).build();

    private final InMemoryDisk disk = new InMemoryDisk();

    @BeforeEach
    void write() {
        try (LogDirectory directory = Fixture.directory(disk)) {
            PartitionLog log = Fixture.open(directory, CONFIG);
            List.of("a", "b", "c").forEach(value -> Fixture.append(log, Fixture.batch(value)));
        }
    }

    @Test
    void aCompactedLogThatWasOfflineIsSetAsideOnlyOnANewOrder() throws IOException {
        disk.delete(segment(1));
        ScriptedReplica replica = new ScriptedReplica(disk, COMPACTED);

        replica.handle().work().wholeSource(2);

        replica.tell(new Partition.Follow(Images.withoutNodeOne(1, 1)));
        replica.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));
        assertThat(replica.handle().view().log().logEndOffset()).isEqualTo(3);

        replica.tell(new Partition.Follow(Images.of(2, 2, 3, BOTH, BOTH)));
        replica.tell(new Partition.Follow(Images.withoutNodeOne(3, 4)));
        assertThat(replica.handle().view().log().logEndOffset()).isZero();
    }

    @Test
    void aCompactedLogStaysIfItsLeaderHasNotShownAllRecords() throws IOException {
        disk.delete(segment(1));
        ScriptedReplica replica = new ScriptedReplica(disk, COMPACTED);
        replica.handle().work().wholeSource(3);

        replica.tell(new Partition.Follow(Images.of(2, 1, 1, BOTH, BOTH)));
        replica.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));

        assertThat(replica.handle().view().log().logEndOffset()).isEqualTo(3);
    }

    @Test
    void aLeaderThatDisownsItsBatchesAgainFillsNoDiskWithThem() {
        ScriptedReplica replica = new ScriptedReplica(disk, CONFIG);
        replica.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));

        for (int round = 0; round < 5; round++) {
            replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, batchAt(3), 9, 0));
            replica.pass(10_000);
            replica.tell(new Partition.FromLeader(
                    replica, Errors.NONE, new EpochEndOffset(2, 3), MemoryRecords.EMPTY, 9, 0));
            replica.pass(10_000);
        }

        assertThat(replica.handle().view().log().logEndOffset()).isEqualTo(3);
        assertThat(strays().map(Path::getParent).distinct()).hasSize(1);
        assertThat(replica.handle().followerStatus().trouble().reason()).contains("contradict");
    }

    @Test
    void aRecoveryGivesUpAnUnreadableSegmentOnlyWhileAnotherReplicaLeads() {
        byte[] content = disk.content(segment(2));
        failReadsOf(segment(2));
        ScriptedReplica replica = new ScriptedReplica(disk, CONFIG);

        replica.tell(new Partition.Follow(Images.of(PartitionImage.NO_LEADER, 1, 1, BOTH, List.of())));
        replica.pass(2_000);
        assertThat(replica.handle().view()).isNull();
        assertThat(disk.content(segment(2))).isEqualTo(content);

        replica.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));
        replica.pass(10_000);
        assertThat(replica.fetches).extracting(FetchFrom::offset).containsExactly(2L);
        assertThat(strays().map(disk::content)).containsExactly(content);
    }

    @ParameterizedTest(name = "older than delete.retention.ms: {0}; the leader goes on at {1}")
    @CsvSource({"true, 5, 0", "true, 3, 4", "false, 5, 6"})
    void anOldCompactedLogIsCopiedAgainIfItsLeaderHasCompactedWhatFollows(boolean old, long next, long fetchedFrom) {
        ScriptedReplica replica = new ScriptedReplica(
                disk,
                COMPACTED.toBuilder()
                        .deleteRetentionMs(old ? 1_000 : Long.MAX_VALUE)
                        .build());
        replica.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));
        replica.handle().work().wholeSource(2);

        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, batchAt(next), next + 1, 0));
        replica.pass(10_000);

        assertThat(replica.fetches).last().extracting(FetchFrom::offset).isEqualTo(fetchedFrom);
        assertThat(strays().findAny().isPresent()).isEqualTo(fetchedFrom == 0);
    }

    @Test
    void anOldLogThatLedLastAndLosesTheElectionIsCopiedAgain() {
        ScriptedReplica replica = new ScriptedReplica(
                disk, COMPACTED.toBuilder().deleteRetentionMs(1_000).build());
        replica.tell(new Partition.Follow(new PartitionImage(
                0, BOTH, List.of(), List.of(), 1, List.of(), List.of(), PartitionImage.NO_LEADER, 2, 2)));
        replica.tell(new Partition.Follow(Images.of(2, 3, 3, BOTH, List.of(2))));
        replica.handle().work().wholeSource(2);

        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, MemoryRecords.EMPTY, 0, 0));
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, batchAt(5), 0, 0));
        replica.pass(10_000);

        assertThat(replica.fetches).extracting(FetchFrom::offset).startsWith(3L).endsWith(0L);
    }

    /** So it is after a restore without the files' times, and after a restart during the first copy. */
    @Test
    void newFilesWithOldRecordsAreAnOldLog() {
        InMemoryDisk copied = new InMemoryDisk();
        copied.setTime(Fixture.NOW);
        try (LogDirectory directory = Fixture.directory(copied)) {
            SimpleRecord old =
                    new SimpleRecord(Fixture.NOW - COMPACTED.deleteRetentionMs() - 1, new byte[1], new byte[1]);
            Fixture.append(Fixture.open(directory, COMPACTED), MemoryRecords.withRecords(Compression.NONE, old));
        }
        ScriptedReplica replica = new ScriptedReplica(copied, COMPACTED);
        replica.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));
        replica.handle().work().wholeSource(2);

        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, batchAt(5), 6, 0));
        replica.pass(10_000);

        assertThat(replica.fetches).extracting(FetchFrom::offset).startsWith(1L).endsWith(0L);
    }

    @ParameterizedTest(name = "the operator vouches for the old log: {0}")
    @ValueSource(booleans = {false, true})
    void anOldLogStaysUntilItsLeaderHasShownAllRecords(boolean vouches) {
        ScriptedReplica replica = new ScriptedReplica(
                disk, COMPACTED.toBuilder().deleteRetentionMs(1_000).build());
        replica.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));

        sends(replica, 5, 6);

        assertThat(replica.handle().view().log().logEndOffset()).isEqualTo(3);
        assertThat(replica.handle().work().awaitsProofBelow())
                .as("the leader's watermark")
                .isEqualTo(6);
        assertThat(replica.handle().followerStatus().trouble()).isNull();
        replica.handle().work().proofFailed(true);
        sends(replica, 5, 6);
        assertThat(replica.handle().followerStatus().trouble().reason()).contains("delete.retention.ms");

        if (vouches) {
            replica.tell(new Partition.Configure(
                    new PartitionActor.Settings(KEEPS_DELETIONS, new ReplicationRules(1, 30_000))));
        } else {
            replica.handle().work().wholeSource(2);
        }
        sends(replica, 5, 6);

        assertThat(replica.handle().view().log().logEndOffset()).isEqualTo(vouches ? 6 : 0);
        assertThat(replica.handle().work().awaitsProofBelow()).isEqualTo(ReplicaWork.NO_PROOF);
    }

    @Test
    void anOldLogThatOpensOnTheSecondAttemptIsOldToo() {
        disk.beforeNext(FileAccess.READ, "leader-epoch-checkpoint", file -> {
            throw new IOException("Input/output error");
        });
        ScriptedReplica replica = new ScriptedReplica(
                disk, COMPACTED.toBuilder().deleteRetentionMs(1_000).build());
        replica.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));
        assertThat(replica.handle().view()).isNull();
        replica.pass(10_000);

        sends(replica, 5, 6);

        assertThat(replica.handle().work().awaitsProofBelow()).isEqualTo(6);
    }

    @ParameterizedTest(name = "the leader had {0} records; node {1} is elected")
    @CsvSource({"100, 3, 0", "51, 3, 51", "100, 1, 51"})
    void anUnfinishedCopyBeginsAnewAfterAnUncleanElectionAndARestart(long leaderEnd, int elected, long end) {
        InMemoryDisk empty = new InMemoryDisk();
        ScriptedReplica first = new ScriptedReplica(empty, KEEPS_DELETIONS);
        first.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));
        sends(first, 49, leaderEnd);
        sends(first, 50, leaderEnd);
        empty.processGone();
        ScriptedReplica replica = new ScriptedReplica(empty, KEEPS_DELETIONS);
        assertThat(LogHistory.of(replica.handle().view().log()).lacksKeysFrom().isPresent())
                .isEqualTo(leaderEnd > 51);

        PartitionImage decided = afterUncleanElectionOf(elected);
        replica.tell(elected == 1 ? new Partition.Lead(decided) : new Partition.Follow(decided));
        replica.pass(1_000);
        assertThat(replica.fetches).allMatch(fetch -> fetch.hasRoom() == (end > 0));
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, MemoryRecords.EMPTY, 60, 0));
        replica.pass(1_000);

        assertThat(empty.files()).noneMatch(DamagedFollowerTest::isOfCutTail);
        assertThat(replica.handle().view().log().logEndOffset()).isEqualTo(end);
        assertThat(replica.handle().view().log().openGaps()).isEmpty();
    }

    /** The records behind the cut may have replaced those of the gap, if the leader had compacted so far. */
    @ParameterizedTest(name = "the first leader had compacted up to {0}")
    @CsvSource({"52, 0", "51, 51"})
    void aWholeCopyThatAnUncleanElectionCutsBeginsAnewIfItLosesKeys(long replacedBelow, long end) {
        InMemoryDisk empty = new InMemoryDisk();
        ScriptedReplica replica = new ScriptedReplica(
                empty, KEEPS_DELETIONS.toBuilder().segmentBytes(1 << 20).build());
        replica.tell(new Partition.Follow(Images.withoutNodeOne(2, 2)));
        replica.tell(
                new Partition.FromLeader(replica, Errors.NONE, null, batchAt(50), 52, 0, replacedBelow, Arrivals.NONE));
        sends(replica, 51, 52);
        replica.tell(new Partition.Follow(afterUncleanElectionOf(3)));

        replica.tell(
                new Partition.FromLeader(replica, Errors.NONE, new EpochEndOffset(1, 51), MemoryRecords.EMPTY, 51, 0));
        replica.pass(1_000);

        assertThat(replica.handle().view().log().logEndOffset()).isEqualTo(end);
        assertThat(empty.files()).anyMatch(DamagedFollowerTest::isOfCutTail);
    }

    private static PartitionImage afterUncleanElectionOf(int leader) {
        List<Integer> none = List.of();
        return new PartitionImage(
                0,
                List.of(1, 2, 3),
                List.of(leader),
                none,
                PartitionImage.NO_LEADER,
                none,
                none,
                leader,
                3,
                3,
                none,
                0,
                Optional.empty(),
                false,
                none,
                3,
                List.of());
    }

    private static boolean isOfCutTail(Path file) {
        return PartitionFolder.isCutTail(file.getParent().getFileName().toString());
    }

    private static void sends(ScriptedReplica replica, long offset, long highWatermark) {
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, batchAt(offset), highWatermark, 0));
        replica.pass(10_000);
    }

    @ParameterizedTest(name = "the first leader has {0} records; node {1} goes on at {2}")
    @CsvSource({"9, 3, 5, 0", "9, 3, 1, 2", "9, 2, 5, 6", "1, 3, 5, 6"})
    void aNewCompactedLogIsCopiedAgainIfAnotherLeaderHasCompactedWhatFollows(
            long firstEnd, int leader, long next, long fetchedFrom) {
        ScriptedReplica replica = new ScriptedReplica(new InMemoryDisk(), COMPACTED);
        List<Integer> all = List.of(1, 2, 3);
        replica.tell(new Partition.Follow(Images.of(2, 1, 1, all, List.of(2, 3))));
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, batchAt(0), firstEnd, 0));
        replica.pass(1_000);

        replica.tell(new Partition.Follow(Images.of(leader, 2, 2, all, List.of(2, 3))));
        replica.tell(new Partition.FromLeader(replica, Errors.NONE, null, batchAt(next), 9, 0));
        replica.pass(10_000);

        assertThat(replica.fetches).last().extracting(FetchFrom::offset).isEqualTo(fetchedFrom);
    }

    private static MemoryRecords batchAt(long offset) {
        return MemoryRecords.withRecords(offset, Compression.NONE, 1, new SimpleRecord(new byte[1], new byte[1]));
    }

    /** Reads fail until the file is set aside. */
    private void failReadsOf(Path segment) {
        disk.beforeNext(FileAccess.READ, segment.getFileName().toString(), file -> {
            if (strays().findAny().isEmpty()) {
                failReadsOf(segment);
                throw new IOException("Input/output error");
            }
        });
    }

    private Stream<Path> strays() {
        return disk.files().stream().filter(file -> file.getParent().toString().endsWith("-stray"));
    }

    private static Path segment(long baseOffset) {
        return SegmentFiles.path(Fixture.ROOT.resolve(Fixture.PARTITION.toString()), baseOffset, SegmentFiles.LOG);
    }
}
