package io.ottla.actors.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeThreadsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1   | 1024 | ''                                         | 1 1 2 1 2 1 1
            2   | 1024 | ''                                         | 2 2 2 1 2 1 1
            2   | 1024 | num.network.threads=3 num.io.threads=8     | 2 2 2 1 2 1 1
            8   | 1024 | ''                                         | 8 8 8 4 4 2 2
            32  | 1024 | ''                                         | 32 32 32 16 16 8 8
            32  | 1024 | num.network.threads=3 num.io.threads=8     | 32 32 32 16 16 8 8
            32  | 1024 | ottla.threads.follow.cores=false           | 3 8 16 8 2 1 1
            32  | 256  | ''                                         | 10 10 16 8 5 2 2
            128 | 8192 | ''                                         | 128 64 128 64 64 8 8
            32  | 1024 | num.network.threads=2                      | 2 32 32 16 16 8 8
            32  | 1024 | num.network.threads=8 num.io.threads=16    | 24 32 32 16 16 8 8
            32  | 1024 | num.recovery.threads.per.data.dir=1        | 32 32 32 16 1 8 8
            32  | 1024 | max.connections.per.ip=20                  | 32 32 32 16 16 8 1
            2   | 1024 | num.io.threads=16 num.replica.fetchers=4   | 2 16 2 1 2 1 4
            2   | 1024 | background.threads=6 group.coordinator.threads=5 | 2 2 5 1 6 1 1
            """)
    void theCountsFollowCoresHeapAndSettings(int cores, long heapMiB, String settings, String counts) {
        assertThat(counts(cores, heapMiB, settings)).map(String::valueOf).containsExactly(counts.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "num.io.threads",
                "num.replica.fetchers",
                "background.threads",
                "group.coordinator.threads",
                "group.coordinator.background.threads",
                "share.coordinator.threads"
            })
    void aSettingThatHadNoEffectNarrowsNothing(String name) {
        for (int cores : List.of(1, 2, 4, 32, 128)) {
            List<Integer> without = counts(cores, 1024, "");
            for (int value : List.of(1, 2, 7, 64, Integer.MAX_VALUE)) {
                List<Integer> with = counts(cores, 1024, name + "=" + value);
                for (int pool = 0; pool < with.size(); pool++) {
                    assertThat(with.get(pool)).isBetween(without.get(pool), 256);
                }
            }
        }
    }

    @Test
    void aSmallHeapStillHasKafkasElevenThreads() {
        NodeThreads threads = NodeThreads.of(BrokerSettings.defaults(), 32, 64 << 20);

        assertThat(threads.eventLoops() + threads.partitions()).isEqualTo(11);
    }

    private static List<Integer> counts(int cores, long heapMiB, String settings) {
        Map<String, String> given = new HashMap<>();
        for (String setting : settings.isEmpty() ? new String[0] : settings.split(" ", -1)) {
            given.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        NodeThreads threads = NodeThreads.of(BrokerSettings.of(given), cores, heapMiB << 20);
        return List.of(
                threads.eventLoops(),
                threads.partitions(),
                threads.actors(),
                threads.network(),
                threads.disk(),
                threads.checks(),
                threads.leaderStreams());
    }
}
