package io.ottla.multinode.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.oracle.Wave.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Generated applications give the results of Kafka Streams on Ottla's library, through restarts, pauses, kills and swaps of the
 * library. {@code -Dottla.oracle.self=true} disturbs Kafka's library instead, which shows whether the comparison is sound.
 */
@Tag("long")
@Tag("part:streams")
class StreamsOracleIT {
    private static final boolean SELF_CHECK = Boolean.getBoolean("ottla.oracle.self");
    private static final int FIRST = Integer.getInteger("ottla.firstSeed", 0);
    /** The short form has each script under each guarantee. */
    private static final int SEEDS = Integer.getInteger("ottla.seeds", Form.of(2 * Script.COUNT, 200));

    private static final int SEEDS_OF_A_WAVE = Integer.getInteger("ottla.oracle.wave", 2 * Script.COUNT);

    @RegisterExtension
    static final NodeExtension REFERENCE = NodeExtension.with(settings -> adjust(settings.renamed("oracle-reference")));

    @RegisterExtension
    static final NodeExtension DISTURBED = NodeExtension.with(settings -> adjust(settings.renamed("oracle-disturbed")));

    @RegisterExtension
    final Peers peers = new Peers();

    private static NodeSettings adjust(NodeSettings settings) {
        return settings.with("log.message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE))
                .with("auto.create.topics.enable", "false")
                .with("offsets.topic.num.partitions", "4")
                .with("transaction.state.log.num.partitions", "4");
    }

    @Test
    void disturbedApplicationsGiveTheResultsOfKafkaStreams() {
        Workers workers = new Workers(peers, SELF_CHECK);
        Path state = peers.folder("oracle-state");
        List<Verdict> verdicts = new ArrayList<>();
        for (int first = FIRST; first < FIRST + SEEDS; first += SEEDS_OF_A_WAVE) {
            List<Integer> seeds = IntStream.range(first, Math.min(first + SEEDS_OF_A_WAVE, FIRST + SEEDS))
                    // KafkaFaults.GARBLED_GRACE_BUFFER and STALE_BUFFER_TIME
                    .filter(seed -> !(SELF_CHECK && new Application(seed).buffers))
                    .boxed()
                    .toList();
            try (Broker reference = new Broker(REFERENCE.bootstrap());
                    Broker disturbed = new Broker(DISTURBED.bootstrap())) {
                List<Verdict> wave = new Wave(seeds, workers, state).run(reference, disturbed);
                failed(wave).forEach(verdict -> System.out.println("oracle: " + verdict.report()));
                verdicts.addAll(wave);
            }
            System.out.printf(
                    "oracle: %d seeds from %d on, %d records; %d differ, %d replayed records and were compared for loss%n",
                    verdicts.size(),
                    FIRST,
                    verdicts.stream().mapToLong(Verdict::records).sum(),
                    failed(verdicts).size(),
                    verdicts.stream().filter(Verdict::lossOnly).count());
        }
        List<Verdict> failed = failed(verdicts);
        assertThat(failed)
                .withFailMessage(
                        () -> "seeds " + failed.stream().map(Verdict::seed).toList() + " differ. The first:\n"
                                + failed.get(0).report())
                .isEmpty();
    }

    private static List<Verdict> failed(List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(verdict -> !verdict.differences().isEmpty())
                .toList();
    }
}
