package io.ottla.server.schedule.state;

import io.ottla.server.schedule.state.SimulatedSchedule.Marker;
import io.ottla.server.schedule.state.SimulatedSchedule.Stored;
import io.ottla.server.schedule.state.SimulatedSchedule.Tombstone;
import io.ottla.server.schedule.state.SimulatedSchedule.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A leader's index with its three movers. Each takes the steps of {@code Mover} one at a time, and may begin before all is read. */
final class SimulatedLeader {
    private final SimulatedSchedule world;
    private final Timetable timetable;
    private final List<Mover> movers = Stream.of(Kind.values()).map(Mover::new).toList();
    private long position;
    private long deposedAt = Long.MAX_VALUE;

    private enum Kind {
        DUE,
        RETRY,
        CANCEL
    }

    private enum Phase {
        BEGIN,
        CLAIM,
        DECIDE,
        COMMIT
    }

    SimulatedLeader(SimulatedSchedule world) {
        this.world = world;
        timetable = new Timetable(2 + world.random.nextInt(12));
    }

    /** Its log grows for a moment more, as a follower's does. */
    void depose() {
        deposedAt = world.end + world.random.nextInt(30);
    }

    long position() {
        return position;
    }

    List<Long> pendingOffsets() {
        return timetable.list(_ -> true, 100_000).stream().map(Entry::offset).toList();
    }

    void step() {
        if (world.random.nextInt(3) == 0) {
            read(position + world.random.nextInt(100));
        } else {
            movers.get(world.random.nextInt(movers.size())).step();
        }
    }

    private void read(long until) {
        long end = Math.min(until, Math.min(world.end, deposedAt));
        for (SimulatedSchedule.Item item : world.log.subMap(position, end).values()) {
            long producer = item.transaction().producer;
            switch (item) {
                case Stored one -> timetable.readRecord(producer, one.offset(), one.lane(), one.dueMs(), one.id());
                case Tombstone one -> timetable.readTombstone(producer, one.of());
                case Marker one -> timetable.readMarker(producer, one.transaction().committed);
            }
        }
        position = end;
    }

    private final class Mover {
        private final Kind kind;
        private final Map<Long, Stored> cargo = new LinkedHashMap<>();
        private Phase phase = Phase.BEGIN;
        private Move move;
        private Transaction transaction;
        private List<Entry> won;
        private long claimedUntil;
        private long sentMs;

        Mover(Kind kind) {
            this.kind = kind;
        }

        void step() {
            switch (phase) {
                case BEGIN -> begin();
                case CLAIM -> claim();
                case DECIDE -> decide();
                case COMMIT -> commit();
            }
        }

        private void begin() {
            Optional<Move> begun = Optional.empty();
            if (kind == Kind.CANCEL && world.chance(15)) {
                begun = timetable.list(_ -> true, 1).stream().findFirst().flatMap(timetable::beginCancel);
            } else if (kind != Kind.CANCEL && timetable.hasWork(kind == Kind.RETRY, _ -> topicState(), world.nowMs)) {
                begun = Optional.of(timetable.begin(kind == Kind.RETRY, world.nowMs));
            }
            begun.ifPresent(one -> {
                move = one;
                load();
                phase = Phase.CLAIM;
            });
        }

        private Object topicState() {
            return world.nowMs / 3_000;
        }

        private void load() {
            cargo.clear();
            for (List<Entry> portion : move.portions()) {
                for (Entry entry : portion) {
                    if (world.chance(15)) {
                        break;
                    }
                    if (!(world.log.get(entry.offset()) instanceof Stored stored)) {
                        timetable.remove(entry);
                    } else if (kind != Kind.CANCEL && entry.isPending() && world.chance(20)) {
                        timetable.hold(entry, "offline", false, topicState(), world.nowMs);
                    } else {
                        move.claim(entry);
                        cargo.put(entry.offset(), stored);
                    }
                }
            }
        }

        private void claim() {
            transaction = world.begin(kind + "-" + (world.chance(3) ? world.random.nextInt(3) : 0));
            for (long offset : cargo.keySet()) {
                world.claim(transaction, offset);
                if (world.chance(40)) {
                    fail();
                    return;
                }
            }
            claimedUntil = world.end;
            phase = Phase.DECIDE;
        }

        private void decide() {
            long pendingBefore = move.claimed.stream().filter(Entry::isPending).count();
            read(Math.max(position, claimedUntil));
            Optional<List<Entry>> decided = timetable.won(move);
            if (position < claimedUntil || decided.isEmpty()) {
                world.note(position < claimedUntil ? "deposed leader" : "contested");
                fail();
                return;
            }
            won = decided.get();
            sentMs = world.nowMs;
            phase = Phase.COMMIT;
            if (won.size() < pendingBefore) {
                world.note("overtaken");
            }
        }

        private void commit() {
            List<Entry> refused = won.stream()
                    .filter(entry -> kind != Kind.CANCEL
                            && (entry.laneName().topic().equals(SimulatedSchedule.BROKEN_TOPIC) || world.chance(40)))
                    .toList();
            refused.forEach(entry -> timetable.hold(entry, "refused", true, topicState(), world.nowMs));
            if (!refused.isEmpty() || !world.decide(transaction, true)) {
                world.note(refused.isEmpty() ? "fenced" : "held");
                fail();
                return;
            }
            for (Entry entry : won) {
                if (kind == Kind.CANCEL) {
                    world.cancelled(entry.offset());
                } else {
                    world.delivered(cargo.get(entry.offset()), transaction, sentMs);
                }
            }
            boolean answered = !world.chance(8);
            world.note(answered ? "commit" : "unknown commit");
            timetable.finish(move, answered);
            phase = Phase.BEGIN;
        }

        /** The abort may be lost. */
        private void fail() {
            if (!world.chance(4)) {
                world.decide(transaction, false);
            }
            timetable.finish(move, false);
            phase = Phase.BEGIN;
        }
    }
}
