package io.ottla.multinode.oracle;

import io.ottla.multinode.oracle.Input.Trait;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The input of a seed. The first phase is a backlog that lies ready at the start. The last one has a single timestamp far ahead,
 * which closes every window whatever the order of its records.
 */
final class Phases {
    static final int COUNT = 6;
    /** Longer than any disorder in an input, except that of its late records. */
    static final Duration TIGHT_GRACE = Duration.ofSeconds(3);
    /** Longer than all phases but the last together. */
    static final Duration WIDE_GRACE = Duration.ofHours(1);

    private static final Set<Integer> OF_LOOKED_UP_TABLES = Set.of(0, 2);
    /** Timestamps are fixed, so a seed always has the same ones. They are past, because a restart ends a stream time that is ahead. */
    private static final long START_MS = Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

    private static final long FAR_PAST_MS =
            Instant.parse("2010-01-01T00:00:00Z").toEpochMilli();
    private static final long FAR_FUTURE_MS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    /** The records of a phase cover 30 s. The rest keeps the timestamps of two phases apart. */
    static final long PHASE_MS = 34_000;

    private static final long COVERED_MS = 30_000;
    private static final int STEP_MS = 500;

    private final Application app;
    private final SplittableRandom random;
    private final List<List<ProducerRecord<String, String>>> phases = new ArrayList<>();
    private int names;

    Phases(Application app, Script script) {
        this.app = app;
        random = new SplittableRandom(~app.seed);
        for (int phase = 0; phase < COUNT - 1; phase++) {
            phases.add(new ArrayList<>());
            fill(phase, script.isCalm(phase));
        }
        phases.add(new ArrayList<>());
        close(oneIn(2) ? FAR_FUTURE_MS : START_MS + Duration.ofDays(1).toMillis());
    }

    List<ProducerRecord<String, String>> get(int phase) {
        return phases.get(phase);
    }

    /** The last value of each key that an input has after a phase. */
    Map<String, String> table(Input input, int phase) {
        Map<String, String> rows = new HashMap<>();
        phases.subList(0, phase + 1).stream()
                .flatMap(List::stream)
                .filter(record -> record.topic().equals(input.topic()))
                .forEach(record -> rows.compute(record.key(), (key, old) -> record.value()));
        return rows;
    }

    private void fill(int phase, boolean calm) {
        List<Input> busy = app.inputs.stream()
                .filter(input -> mayFlow(input, phase) && (phase == 0 || !oneIn(6)))
                .toList();
        int ticks = app.keys * 5 / 2;
        Set<String> changed = new HashSet<>();
        for (int tick = 0; tick < ticks; tick++) {
            long nowMs = START_MS + phase * PHASE_MS + tick * COVERED_MS / ticks;
            for (Input input : busy) {
                String key = "k" + random.nextInt(app.keys);
                if (input.is(Trait.LATE) && calm && oneIn(5)) {
                    addWithLateRecord(input, key, nowMs, nowMs);
                } else if (!input.is(Trait.SLOW) || changed.add(input.topic() + key)) {
                    addAnyRecord(input, key, nowMs);
                }
            }
        }
    }

    private static boolean mayFlow(Input input, int phase) {
        return switch (input.need().timing()) {
            case ANY -> true;
            case LOOKED_UP -> OF_LOOKED_UP_TABLES.contains(phase);
            case LOOKING_UP -> !OF_LOOKED_UP_TABLES.contains(phase) || (phase == 0 && input.is(Trait.SYNCHRONIZED));
        };
    }

    private void close(long timeMs) {
        for (Input input : app.inputs) {
            for (int key = 0; key < app.keys && input.need().mayLookUp(); key++) {
                if (input.is(Trait.LATE)) {
                    addWithLateRecord(input, "k" + key, timeMs, START_MS + (COUNT - 1) * PHASE_MS);
                } else {
                    add(input, "k" + key, name(input), timeMs);
                }
            }
        }
    }

    /** The first record sets stream time anew for the late one, in a calm phase: {@link KafkaFaults#FORGOTTEN_STREAM_TIME}. */
    private void addWithLateRecord(Input input, String key, long timeMs, long lateAfterMs) {
        add(input, key, name(input), timeMs);
        add(input, key, name(input), lateAfterMs - (long) STEP_MS * random.nextInt(50));
    }

    private void addAnyRecord(Input input, String key, long nowMs) {
        boolean table = input.is(Trait.TABLE);
        long timeMs = nowMs - (long) STEP_MS * random.nextInt((int) TIGHT_GRACE.toMillis() / STEP_MS);
        if (!input.need().mayLookUp()) {
            // A tie between a table and a stream has no certain winner.
            timeMs++;
        }
        if (!input.need().timely() && oneIn(40)) {
            timeMs = oneIn(2) ? FAR_FUTURE_MS : FAR_PAST_MS;
        }
        String value = name(input);
        if (table ? oneIn(7) : !input.need().timely() && oneIn(25)) {
            value = null;
        } else if (input.is(Trait.UNREADABLE) && oneIn(20)) {
            value = Processors.UNREADABLE + value;
        }
        add(input, !table && oneIn(25) ? null : key, value, timeMs);
    }

    private void add(Input input, String key, String value, long timeMs) {
        Integer partition =
                key == null ? Integer.valueOf(random.nextInt(input.need().partitions())) : null;
        var record = new ProducerRecord<>(input.topic(), partition, timeMs, key, value);
        for (int i = random.nextInt(3); i > 0; i--) {
            record.headers().add("h" + random.nextInt(2), name(input).getBytes(StandardCharsets.UTF_8));
        }
        phases.get(phases.size() - 1).add(record);
    }

    private String name(Input input) {
        return input.letter() + String.valueOf(names++);
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }
}
