package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Durable logs share a write-ahead log, and the power fails at each operation of the disk in turn; then again within the replay. */
class WriteAheadProperties {
    private static final int SEEDS =
            Integer.getInteger("ottla.seeds", 20 * Integer.getInteger("ottla.seeds.percent", 100) / 100);
    private static final int LOGS = 3;
    private static final int STEPS = 40;
    private static final int FILE_BYTES = 700;
    private static final LogConfig CONFIG =
            DurableLogs.DURABLE.toBuilder().segmentBytes(1_200).build();

    /** What a log must have, and what it may have. */
    private static final class Promise {
        final List<String> values = new ArrayList<>();
        /** The histories that a cut has ended, until a flush follows it. */
        final List<List<String>> undone = new ArrayList<>();

        int acknowledged;
        int epoch = 1;

        void cutTo(int end) {
            undone.add(List.copyOf(values));
            values.subList(end, values.size()).clear();
            acknowledged = Math.min(acknowledged, end);
        }

        boolean allows(List<String> found) {
            return found.size() >= acknowledged
                    && (begins(values, found) || undone.stream().anyMatch(old -> begins(old, found)));
        }

        private static boolean begins(List<String> all, List<String> start) {
            return start.size() <= all.size() && all.subList(0, start.size()).equals(start);
        }
    }

    private static final class Life {
        final InMemoryDisk disk = new InMemoryDisk();
        final List<Promise> promises =
                IntStream.range(0, LOGS).mapToObj(log -> new Promise()).toList();
        int writtenAhead;

        /** Returns false if the process dies before the end. */
        boolean live(long seed, int operations) {
            Random random = new Random(seed);
            DurableLogs durable = new DurableLogs(disk, LOGS, CONFIG, FILE_BYTES);
            disk.dieAfter(operations);
            try {
                IntStream.range(0, STEPS).forEach(step -> step(durable, random, step));
                durable.directory.close();
                return true;
            } catch (InMemoryDisk.Died died) {
                return false;
            }
        }

        private void step(DurableLogs durable, Random random, int step) {
            int number = random.nextInt(LOGS);
            Promise promise = promises.get(number);
            PartitionLog log = durable.logs.get(number);
            switch (random.nextInt(20)) {
                case 0, 1 -> {
                    promise.cutTo(Math.max(0, promise.values.size() - 1 - random.nextInt(4)));
                    log.truncateTo(promise.values.size());
                }
                case 2 -> {
                    promise.cutTo(0);
                    durable.directory.deleteLog(log).run();
                    promise.undone.clear();
                    durable.logs.set(number, durable.open(number, CONFIG));
                }
                case 3 -> {
                    log.abandon();
                    durable.logs.set(number, durable.open(number, CONFIG));
                }
                case 4 -> promise.epoch++;
                case 5 -> durable.directory.checkpoint();
                case 6, 7, 8 -> durable.runBackground();
                default -> round(durable, random, step);
            }
        }

        private void round(DurableLogs durable, Random random, int step) {
            for (int count = 0; count < LOGS; count++) {
                int number = random.nextInt(LOGS);
                Promise promise = promises.get(number);
                String value = step + "x".repeat(random.nextInt(10));
                promise.values.add(promise.values.size() + "=" + value);
                DurableLogs.append(durable.logs.get(number), promise.epoch, value);
            }
            writtenAhead += durable.flush();
            for (Promise promise : promises) {
                promise.acknowledged = promise.values.size();
                promise.undone.clear();
            }
        }

        /** Returns false if the process dies before the directory is open. */
        boolean replay(int operations) {
            disk.dieAfter(operations);
            try {
                Fixture.directory(disk);
                return true;
            } catch (InMemoryDisk.Died died) {
                return false;
            }
        }

        void check(String where) {
            DurableLogs after = new DurableLogs(disk, LOGS, CONFIG, FILE_BYTES);
            for (int number = 0; number < LOGS; number++) {
                Promise promise = promises.get(number);
                assertThat(after.logs.get(number).view().holes()).as(where).isEmpty();
                assertThat(after.values(number))
                        .as("%s, log %d: the first %d of %s", where, number, promise.acknowledged, promise.values)
                        .matches(found -> promise.allows(List.copyOf(found)));
                assertThat(after.directory.takeShortened(after.logs.get(number).partition()))
                        .as(where)
                        .isFalse();
            }
        }
    }

    @Test
    void noPowerFailureTakesWhatWasAcknowledged() {
        for (int seed = 0; seed < SEEDS; seed++) {
            for (int operations = 0; ; operations++) {
                Life life = new Life();
                boolean ended = life.live(seed, operations);
                life.disk.powerGone(new Random(operations));
                life.check("seed " + seed + ", operation " + operations);
                if (ended) {
                    assertThat(life.writtenAhead).isPositive();
                    break;
                }
            }
        }
    }

    @Test
    void norOneWithinTheReplay() {
        for (int seed = 0; seed < 3 * SEEDS; seed++) {
            boolean replayed = false;
            for (int operations = 0; !replayed; operations++) {
                Life life = new Life();
                life.live(seed, new Random(seed).nextInt(100, 700));
                if (seed % 2 == 0) {
                    life.disk.powerGone(new Random(seed));
                } else {
                    life.disk.processGone();
                }
                replayed = life.replay(operations);
                life.disk.powerGone(new Random(operations));
                life.check("seed " + seed + ", operation " + operations + " of the replay");
            }
        }
    }
}
