package io.ottla.actors.simulation.links;

import io.ottla.actors.controller.state.LinkedCluster;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MirrorImage.State;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import io.ottla.storage.LogView;
import io.ottla.storage.config.LogConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** One seeded history of a link: mirroring, a failover, writes on both sides, and the way back. */
final class TwoClusters {
    enum Invariant {
        MIRROR_IS_A_PREFIX_OF_THE_SOURCE,
        NOTHING_TWICE,
        EPOCHS_ABOVE_THE_SOURCE,
        WRITABLE_AFTER_THE_ABORTS,
        ONE_HISTORY_AFTER_THE_WAY_BACK,
        COMPACTS_NOTHING_THAT_THE_SOURCE_KEEPS,
        CATCHES_UP
    }

    private static final MemoryLog.Batch START = new MemoryLog.Batch(-1, -1, -1);

    private final long seed;
    private final BrokenRule broken;
    private final Random random;
    private final Site east;
    private final Site west;

    /** Each batch that a source had committed, with the batch before it. */
    private final Map<MemoryLog.Batch, MemoryLog.Batch> committed = new HashMap<>();

    private long records;
    private boolean failedOver;

    TwoClusters(long seed, BrokenRule broken) {
        this.seed = seed;
        this.broken = broken;
        this.random = new Random(seed);
        this.east = new Site(LinkedCluster.withTopic(), LogConfig.DEFAULT, BrokenRule.NONE);
        this.west = new Site(LinkedCluster.withMirror(1), LogConfig.DEFAULT, broken);
    }

    void run() {
        mirror();
        failOver();
        goBack();
    }

    private void mirror() {
        for (int round = 0; round < 8; round++) {
            disturb(east, west, 60);
            switch (random.nextInt(5)) {
                case 0, 1 -> east.loseRecords(random.nextInt(8));
                case 2 -> east.controller.apply(new MetadataEvent.LeaderEpochsSkipped(1_000));
                case 3 -> west.controller.command(random.nextBoolean() ? "pause" : "resume");
                default -> west.controller.command("accept");
            }
        }
        west.controller.command("resume");
        settle(east, west, Invariant.CATCHES_UP, () -> west.controller.command("accept"));
        disturb(east, west, 100);
    }

    private void failOver() {
        west.controller.command("failover");
        if (broken == BrokenRule.L9_SKIPS_THE_ABORTS) {
            west.controller.report(west.controller.ended(0, west.leader().view().logEndOffset()));
            check();
        }
        disturb(east, west, 100);
        for (int round = 0; round < 100 && !failedOver; round++) {
            west.run();
            check();
        }
        require(failedOver, Invariant.CATCHES_UP);
    }

    private void goBack() {
        // Both sides now write different records in the same epochs.
        int distance = west.controller.partition().leaderEpoch()
                - east.controller.partition().leaderEpoch();
        east.controller.apply(new MetadataEvent.LeaderEpochsSkipped(distance));
        disturb(east, west, 100);
        long end = broken == BrokenRule.L10_REVERSES_BY_EPOCHS_ALONE
                ? Integer.MAX_VALUE
                : west.controller.mirror().partition(0).end().orElseThrow().offset();
        east.controller.command("reverse", "link=east", "0.end.offset=" + end);
        west.applyMetadata();
        disturb(west, east, 150);
        settle(west, east, Invariant.ONE_HISTORY_AFTER_THE_WAY_BACK, () -> {});
    }

    private void disturb(Site source, Site target, int steps) {
        for (int step = 0; step < steps; step++) {
            Site site = random.nextBoolean() ? source : target;
            switch (random.nextInt(22)) {
                case 0 -> site.controller.moveLeader();
                case 1 -> site.commitTransaction();
                case 2 -> target.answer(Problem.lost("The network is cut."), false);
                case 3, 4, 5 -> site.produce(records++, random.nextBoolean());
                case 6, 7, 8 -> site.applyMetadata();
                case 9, 10 -> deliverReport(target);
                case 11, 12, 13 -> fetch(source, target);
                case 14 -> source.setCompacted(random.nextInt(3) == 0);
                case 15 -> target.setCompacted(source.isCompacted());
                default -> site.replicate();
            }
            target.advance(250);
            if (broken == BrokenRule.NONE && random.nextInt(50) == 0) {
                target.losePower(random);
            }
            check();
        }
    }

    /** Reports arrive in any order, twice, or never. */
    private void deliverReport(Site site) {
        if (!site.reports.isEmpty()) {
            site.controller.report(site.reports.get(random.nextInt(site.reports.size())));
            site.reports.removeIf(report -> random.nextBoolean());
        }
    }

    private void fetch(Site source, Site target) {
        target.fetch().ifPresent(from -> {
            LogView view = source.leader().view();
            MemoryLog.Batch previous = START;
            for (MemoryLog.Batch batch : source.leader().batches()) {
                if (batch.offset() < view.highWatermark()) {
                    committed.put(batch, previous);
                }
                previous = batch;
            }
            long limit =
                    broken == BrokenRule.L6_COPIES_UNCOMMITTED_RECORDS ? view.logEndOffset() : view.highWatermark();
            boolean wouldCompactMore = target.isCompacted() && !source.isCompacted();
            long endBefore = target.leader().view().logEndOffset();
            target.answer(
                    withPolicy(source, source.leader().serve(from, source.leaderEpoch(), limit)),
                    !failedOver && seed % 2 == 0);
            require(
                    !wouldCompactMore || target.leader().view().logEndOffset() <= endBefore,
                    Invariant.COMPACTS_NOTHING_THAT_THE_SOURCE_KEEPS);
        });
    }

    private SourceAnswer withPolicy(Site source, SourceAnswer answer) {
        return answer instanceof SourceAnswer.Batches batches
                ? new SourceAnswer.Batches(
                        batches.records(),
                        batches.logStartOffset(),
                        batches.highWatermark(),
                        batches.leaderEpoch(),
                        batches.tombstonesMs(),
                        !source.isCompacted() && broken != BrokenRule.COPIES_BEFORE_THE_POLICY_FOLLOWS)
                : answer;
    }

    /** Runs without faults. All four logs must then be equal. */
    private void settle(Site source, Site target, Invariant invariant, Runnable operator) {
        target.setCompacted(source.isCompacted());
        for (int round = 0; round < 200; round++) {
            source.run();
            target.run();
            fetch(source, target);
            operator.run();
            check();
        }
        Stream<MemoryLog> logs = Stream.concat(east.logs.stream(), west.logs.stream());
        require(logs.map(MemoryLog::batches).distinct().count() == 1, invariant);
    }

    private void check() {
        State state = west.controller.mirror().state();
        for (MemoryLog log : west.logs) {
            if (state.linked()) {
                checkCopy(log.batches());
            } else if (state == State.WRITABLE && !failedOver) {
                require(log.openTransactions().isEmpty(), Invariant.WRITABLE_AFTER_THE_ABORTS);
            }
        }
        failedOver = state == State.WRITABLE;
    }

    private void checkCopy(List<MemoryLog.Batch> batches) {
        int ownEpoch = west.controller.partition().leaderEpoch();
        Set<Long> contents = new HashSet<>();
        MemoryLog.Batch previous = START;
        for (MemoryLog.Batch batch : batches) {
            require(contents.add(batch.checksum()), Invariant.NOTHING_TWICE);
            require(batch.epoch() <= ownEpoch, Invariant.EPOCHS_ABOVE_THE_SOURCE);
            require(previous.equals(committed.get(batch)), Invariant.MIRROR_IS_A_PREFIX_OF_THE_SOURCE);
            previous = batch;
        }
    }

    private void require(boolean holds, Invariant invariant) {
        if (!holds) {
            throw new AssertionError(
                    invariant + " is violated; repeat with -Dtest=LinkSimulation -Dottla.seed=" + seed);
        }
    }
}
