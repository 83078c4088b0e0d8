package io.ottla.tiernode.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.tier.format.Keys;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.saved.StateWriter;
import io.ottla.tier.store.DirectoryStore;
import io.ottla.tiernode.job.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestorePointTest {
    private static final Keys KEYS = new Keys("lost");
    private static final int JOBS = 3;
    private static final int STATES = 5;

    /** Job n copies its input to topic n, and begins at any time. */
    @Test
    void noJobGoesOnBehindItsStoredOutput(@TempDir Path folder) throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            SavedStates states =
                    new SavedStates(new DirectoryStore(Files.createDirectory(folder.resolve("s" + seed))), KEYS);
            int[] begins = random.ints(JOBS, 1, STATES).toArray();
            long[] done = new long[JOBS];
            List<long[]> history = new ArrayList<>();
            for (int time = 0; time < STATES; time++) {
                for (int job = 0; job < JOBS; job++) {
                    done[job] += time < begins[job] ? 0 : 1 + random.nextInt(100);
                }
                history.add(done.clone());
                states.save("store", time, state(done));
            }
            Map<String, List<Long>> ends = new HashMap<>();
            int whole = STATES;
            for (int job = 0; job < JOBS; job++) {
                long end = history.get(random.nextInt(STATES))[job];
                ends.put(KEYS.topic(output(job)), List.of(end));
                while (history.get(whole - 1)[job] > end) {
                    whole--;
                }
            }

            RestorePoint point = RestorePoint.of(states, "");
            RestorePoint.Rewinding rewinding = point.rewinding(new Plan(), point.chosen(new Plan(), ends, List.of()));

            for (int job = 0; job < JOBS; job++) {
                StatePart.Group group = group(job, done[job]);
                assertThat(rewinding.of(group, group.offsets().get(0)))
                        .as("seed %d, job %d", seed, job)
                        .isEqualTo(group(job, history.get(whole - 1)[job]).offsets().stream()
                                .filter(saved -> saved.offset() > 0)
                                .findAny());
            }
        }
    }

    private static SavedStates.Source state(long[] done) {
        return new SavedStates.Source() {
            @Override
            public void fill(StateWriter writer) throws IOException {
                for (int job = 0; job < JOBS; job++) {
                    if (done[job] > 0) {
                        writer.add(group(job, done[job]));
                    }
                }
                for (int job = 0; job < JOBS; job++) {
                    writer.add(new StatePart.Tiered(
                            "out" + job,
                            output(job),
                            List.of(0L),
                            List.of(0L),
                            List.of(),
                            List.of(done[job]),
                            Optional.empty()));
                }
            }

            @Override
            public boolean isStored(StateIndex earlier) {
                return false;
            }
        };
    }

    private static Uuid output(int job) {
        return new Uuid(1, job);
    }

    private static StatePart.Group group(int job, long offset) {
        return new StatePart.Group(
                "job" + job,
                false,
                List.of(new StatePart.Offset("in", Optional.empty(), 0, offset, "emitted up to " + offset)),
                Map.of());
    }
}
