package io.ottla.actors.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.relay.Relay;
import io.ottla.actors.relay.RelayHost;
import io.ottla.actors.relay.RelayStore;
import io.ottla.actors.relay.state.RelayTimes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/** The store through which a simulated cluster replicates, with the real relay of each process. It fails in turns, and an operator switches the path. */
final class SimulatedStore implements RelayStore {
    private static final RelayTimes TIMES = new RelayTimes(12, 50);
    private static final int LONGEST_HANG_MS = 1_000;

    private final SimulatedWorld world;
    private final Map<String, Stored> objects = new TreeMap<>();
    private final Map<UUID, Relay> relays = new HashMap<>();
    private Fault fault = Fault.NONE;
    private boolean wanted = true;
    private long served;

    private enum Fault {
        NONE,
        SLOW,
        HANGS,
        DOWN,
        /** A write fails, and its object appears later. */
        WRITES_LATE,
        LOSES,
        DAMAGES,
        /** A read returns another object. */
        CONFUSES,
        KEEPS,
        /** Single requests fail. */
        FLICKERS,
        HIDES_LISTS
    }

    private record Stored(byte[] bytes, long atMs) {}

    SimulatedStore(SimulatedWorld world) {
        this.world = world;
    }

    boolean isWanted() {
        return wanted;
    }

    /** How many reads it has answered. */
    long served() {
        return served;
    }

    /** One fault after another, with healthy times in between. */
    void failUntil(long untilMs) {
        boolean goesOn = world.time.nowMs() < untilMs;
        fault = goesOn && fault == Fault.NONE
                ? Fault.values()[world.random.nextInt(Fault.values().length)]
                : Fault.NONE;
        wanted = !goesOn || world.random.nextInt(8) > 0;
        world.trace.tell(() -> "the store's fault is " + fault + (wanted ? "" : ", and the path is direct"));
        if (goesOn) {
            world.time.after(1L + world.random.nextInt(fault == Fault.NONE ? 1_500 : 400), () -> failUntil(untilMs));
        }
    }

    /** The faults have long been over. */
    void check() {
        objects.forEach((name, stored) -> assertThat(world.time.nowMs() - stored.atMs())
                .as("R15: the age of the object " + name)
                .isLessThan(3 * TIMES.sweepMs()));
    }

    /** The relay of the node's present process. */
    Relay relayOf(SimulatedNode node) {
        return relays.computeIfAbsent(node.incarnation(), process -> {
            Relay relay = new Relay(new Host(node, process), world.random.nextLong());
            relay.start();
            return relay;
        });
    }

    private void failIf(Fault kind) throws IOException {
        if (fault == kind || (fault == Fault.FLICKERS && world.random.nextInt(20) == 0)) {
            throw new IOException("the store's fault is " + kind);
        }
    }

    @Override
    public void put(String object, List<byte[]> parts) throws IOException {
        failIf(Fault.DOWN);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        parts.forEach(all::writeBytes);
        Stored stored = new Stored(all.toByteArray(), world.time.nowMs());
        Runnable appears = () -> assertThat(Objects.requireNonNullElse(objects.put(object, stored), stored)
                        .bytes())
                .as("an earlier object " + object)
                .isEqualTo(stored.bytes());
        if (fault == Fault.WRITES_LATE) {
            world.time.after(world.random.nextInt(LONGEST_HANG_MS), appears);
        } else if (fault != Fault.LOSES) {
            appears.run();
        }
        failIf(Fault.WRITES_LATE);
    }

    @Override
    public byte[] get(String object, int position, int length) throws IOException {
        failIf(Fault.DOWN);
        Stored stored =
                fault == Fault.CONFUSES ? objects.values().stream().findFirst().orElse(null) : objects.get(object);
        if (stored == null || stored.bytes().length < position + length) {
            throw new IOException("the store lacks " + object);
        }
        byte[] bytes = Arrays.copyOfRange(stored.bytes(), position, position + length);
        if (fault == Fault.DAMAGES) {
            // No batch's own checksum covers its offset.
            bytes[world.random.nextBoolean() ? Long.BYTES - 1 : world.random.nextInt(length)] ^= 0x40;
        }
        served++;
        return bytes;
    }

    @Override
    public void delete(List<String> names) throws IOException {
        failIf(Fault.DOWN);
        failIf(Fault.KEEPS);
        names.forEach(objects::remove);
    }

    @Override
    public void list(Consumer<String> visitor) throws IOException {
        failIf(Fault.DOWN);
        failIf(Fault.HIDES_LISTS);
        objects.keySet().forEach(visitor);
    }

    @Override
    public Optional<byte[]> seal(String object, int position, byte[] clear) {
        return Optional.empty();
    }

    @Override
    public byte[] open(String object, int position, byte[] sealed) throws IOException {
        throw new IOException("the store has no key");
    }

    private final class Host implements RelayHost {
        private final SimulatedNode node;
        private final UUID process;

        Host(SimulatedNode node, UUID process) {
            this.node = node;
            this.process = process;
        }

        @Override
        public RelayStore store() {
            return SimulatedStore.this;
        }

        @Override
        public RelayTimes times() {
            return TIMES;
        }

        @Override
        public int objectBytes() {
            return 1_500;
        }

        @Override
        public int objectsAtOnce() {
            return 4;
        }

        @Override
        public boolean isWanted() {
            return wanted;
        }

        @Override
        public long uptimeMs() {
            return world.time.nowMs();
        }

        @Override
        public void after(long delayMs, Runnable step) {
            node.after(process, delayMs, step);
        }

        @Override
        public void runBlocking(Runnable job) {
            after(
                    world.random.nextInt(
                            switch (fault) {
                                case SLOW -> 60;
                                case HANGS -> LONGEST_HANG_MS;
                                default -> 10;
                            }),
                    job);
        }
    }
}
