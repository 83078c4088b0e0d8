package io.ottla.connect.offsets.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OffsetsSimulation {
    @Test
    void sourceCommitsExactlyTheAcknowledgedPrefix() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            var progress = new SourceProgress<Integer, Integer>();
            var unacknowledged = new TreeMap<Integer, SourceProgress.Ticket<Integer, Integer>>();
            Map<Integer, Integer> stored = new HashMap<>();
            for (int record = 0; record < 100; record++) {
                unacknowledged.put(record, progress.submit(record % 3, record));
                var failedCommit = progress.take();
                for (int sent : List.copyOf(unacknowledged.keySet())) {
                    if (random.nextInt(5) == 0) {
                        progress.acknowledge(unacknowledged.remove(sent));
                    }
                }
                progress.restore(failedCommit);
                if (random.nextBoolean()) {
                    continue;
                }
                stored.putAll(progress.take());
                Map<Integer, Integer> expected = new HashMap<>();
                for (int partition = 0; partition < 3; partition++) {
                    for (int at = partition; at <= record && !unacknowledged.containsKey(at); at += 3) {
                        expected.put(partition, at);
                    }
                }
                assertThat(stored).as("seed %d", seed).isEqualTo(expected);
            }
        }
    }

    @Test
    void sinkSkipsNothingAcrossFailedFlushesAndRebalances() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            var progress = new SinkProgress<String>();
            progress.startAt("p", 0);
            long position = 0;
            long committed = 0;
            for (int step = 0; step < 200; step++) {
                switch (random.nextInt(6)) {
                    case 0 -> {
                        position = progress.rewind().get("p");
                        assertThat(position).as("seed %d", seed).isEqualTo(committed);
                    }
                    case 1 -> {
                        progress.remove("p");
                        assertThat(progress.flush("p", position)).isFalse();
                        position = committed;
                        progress.startAt("p", position);
                    }
                    case 2 -> {
                        long claim = committed + random.nextInt(5);
                        assertThat(progress.flush("p", claim))
                                .as("seed %d", seed)
                                .isEqualTo(claim <= position);
                        committed = claim <= position ? claim : committed;
                    }
                    default -> progress.deliver("p", ++position);
                }
            }
        }
    }
}
