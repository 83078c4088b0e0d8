package io.ottla.tier.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.tier.format.Keys;
import io.ottla.tier.format.Manifest;
import io.ottla.tier.format.Stamp;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.format.TopicFacts;
import io.ottla.tier.store.Content;
import io.ottla.tier.store.DirectoryStore;
import io.ottla.tier.store.ObjectStore;
import io.ottla.tier.store.SideBySide;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestorerTest {
    private static final Keys KEYS = new Keys("lost");
    private static final int THREADS = 16;

    @ParameterizedTest
    @CsvSource({"1, 40", "40, 1", "4, 10"})
    void looksAtPartitionsSideBySideHoweverTheyAreSpreadOverTopics(int topics, int partitions, @TempDir Path folder)
            throws IOException {
        ObjectStore store = new DirectoryStore(folder);
        for (int topic = 0; topic < topics; topic++) {
            TopicFacts facts = new TopicFacts("t" + topic, partitions, 1, Map.of());
            for (int partition = 0; partition < partitions; partition++) {
                Manifest manifest =
                        new Manifest(facts, 0, partition, partition, List.of(), List.of(), List.of(), List.of());
                store.put(
                        Keys.manifest(KEYS.topic(new Uuid(1, topic)) + "/" + partition, new Stamp(1, 0, 0)),
                        Content.of(TierCodec.encode(manifest)));
            }
        }
        CountDownLatch first = new CountDownLatch(topics < THREADS ? topics : 0);
        CountDownLatch together = new CountDownLatch(THREADS);

        List<FoundTopic> found = new Restorer(
                        store,
                        new SideBySide(THREADS),
                        one -> {
                            // The first partition of each topic tells its name, before the others are looked at.
                            boolean names = first.getCount() > 0;
                            assertThat(meet(names ? first : together)).isTrue();
                            return one;
                        },
                        (name, why) -> {},
                        (name, why) -> {})
                .topics(KEYS, name -> true);

        assertThat(found)
                .hasSize(topics)
                .allSatisfy(topic -> assertThat(topic.partitions())
                        .hasSize(partitions)
                        .allMatch(one -> one.pointer().end() == one.partition()));
    }

    private static boolean meet(CountDownLatch latch) {
        latch.countDown();
        try {
            return latch.await(1, TimeUnit.MINUTES);
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }
}
