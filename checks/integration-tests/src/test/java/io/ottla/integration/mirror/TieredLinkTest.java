package io.ottla.integration.mirror;

import static io.ottla.integration.mirror.Side.json;
import static io.ottla.integration.mirror.Side.soon;
import static io.ottla.integration.tier.TieredTopic.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.integration.tier.TieredTopic;
import io.ottla.testkit.OttlaCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links between clusters that each have a store. */
@Tag("system")
@Tag("part:mirror")
class TieredLinkTest {
    @TempDir
    static Path store;

    private static Side east;
    private static Side west;

    @BeforeAll
    static void start() {
        east = side(3);
        west = side(1);
    }

    private static Side side(int brokers) {
        OttlaCluster.Builder nodes = TieredTopic.nodesWithStore(store)
                .brokers(brokers)
                .set("ottla.metadata.voters", "1")
                .set("offsets.topic.replication.factor", "1")
                .set("offsets.topic.num.partitions", "1")
                .set("transaction.state.log.num.partitions", "1");
        return new Side(nodes.start(), Map.of(), Optional.empty());
    }

    @AfterEach
    void deleteLinks() {
        east.cluster.startAll();
        east.deleteLinks();
        west.deleteLinks();
    }

    @AfterAll
    static void stop() {
        west.close();
        east.close();
    }

    private static TieredTopic on(Side side, String name) {
        return new TieredTopic(side.cluster, side.admin, name);
    }

    private static void awaitOffset(TieredTopic topic, OffsetSpec spec, long offset) {
        soon(() -> assertThat(topic.offset(spec)).isEqualTo(offset));
    }

    private static List<Integer> both(List<Integer> first, List<Integer> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @Test
    void aMirrorIsTieredAndTrimmedAndItsLogStartFollows() throws Exception {
        TieredTopic source = TieredTopic.create(east.cluster, east.admin, "follows", List.of(1))
                .write(0, 4_000)
                .awaitTrimmedTo(2_500);
        TieredTopic mirror = on(west, "follows");
        west.link("follows", east);
        // The mirror's first segment may be larger than the source's, because that setting comes after its first
        // records.
        west.awaitRounds("follows", east);
        source.write(4_000, 7_000);

        soon(() -> assertThat(mirror.offset(OffsetSpec.earliestLocal())).isGreaterThan(2_000));
        awaitOffset(mirror, OffsetSpec.latest(), 7_000);
        assertThat(mirror.readFrom(0)).isEqualTo(numbers(0, 7_000));
        source.deleteBefore(1_500);
        awaitOffset(mirror, OffsetSpec.earliest(), 1_500);

        source.set("remote.log.delete.on.disable=true", "remote.storage.enable=false");
        west.awaitRounds("follows", east);
        assertThat(mirror.offset(OffsetSpec.latestTiered())).isGreaterThan(2_000);
        assertThat(west.get(Side.LINKS + "/follows").path("problems")).isEmpty();
    }

    @Test
    void aTargetWithoutAStoreKeepsAllOnItsDisk() throws Exception {
        TieredTopic.create(east.cluster, east.admin, "plain", List.of(1))
                .write(0, 2_500)
                .awaitTrimmedTo(900);
        try (Side plain = new Side()) {
            TieredTopic mirror = on(plain, "plain");
            plain.link("plain", east);
            awaitOffset(mirror, OffsetSpec.latest(), 2_500);
            plain.awaitRounds("plain", east);

            assertThat(mirror.readFrom(0)).isEqualTo(numbers(0, 2_500));
            assertThat(mirror.offset(OffsetSpec.latestTiered())).isEqualTo(-1);
            assertThat(plain.get(Side.LINKS + "/plain").path("problems")).isEmpty();
            assertThat(plain.get(Side.LINKS + "/plain").path("warnings")).isEmpty();
        }
    }

    @Test
    void aLossAtTheSourceBelowTheStoresEndStandsUntilItIsAccepted() throws Exception {
        TieredTopic source = TieredTopic.create(
                        east.cluster, east.admin, "lost", List.of(3, 2), "unclean.leader.election.enable=true")
                .write(0, 2_500)
                .flushToStore();
        TieredTopic mirror = on(west, "lost");
        source.write(2_500, 2_600);
        json(west.tryLink(
                "lost",
                east,
                "",
                Map.of("ottla.mirror.keep", "ottla.tier.roll.ms,local.retention.bytes,segment.bytes")));
        awaitOffset(mirror, OffsetSpec.latest(), 2_600);
        mirror.flushToStore();
        east.cluster.stopBroker(2);
        source.write(2_600, 2_900);
        awaitOffset(mirror, OffsetSpec.latest(), 2_900);
        mirror.flushToStore();
        east.cluster.killBroker(3);
        east.cluster.startBroker(2);
        source.write(10_000, 10_050);

        west.awaitStatus("lost", "/state", "DIVERGED");
        assertThat(mirror.readFrom(0)).isEqualTo(numbers(0, 2_900));
        west.act("lost", "resume?accept_loss=true");

        awaitOffset(mirror, OffsetSpec.latest(), 2_650);
        assertThat(mirror.flushToStore().readFrom(0)).isEqualTo(both(numbers(0, 2_600), numbers(10_000, 10_050)));
    }

    @Test
    void aReverseCutsTheOldSourceBelowItsStoresEnd() throws Exception {
        TieredTopic old =
                TieredTopic.create(east.cluster, east.admin, "back", List.of(1)).write(0, 2_500);
        TieredTopic promoted = on(west, "back");
        west.link("back", east);
        awaitOffset(promoted, OffsetSpec.latest(), 2_500);
        west.awaitRounds("back", east);
        west.act("back", "failover");
        west.awaitStatus("back", "/state", "WRITABLE");
        old.write(2_500, 4_000).flushToStore();
        promoted.write(10_000, 10_100);

        json(east.tryLink("back", west, "", Map.of("topics", "back")));
        assertThat(east.attempt("back", "truncate-and-restore").toString()).contains("1500");
        assertThat(old.readFrom(0)).isEqualTo(numbers(0, 4_000));
        assertThat(east.act("back", "truncate-and-restore?confirm=true"))
                .contains("saved 1500 records", "--accept-loss");

        east.awaitStatus("back", "/state", "DIVERGED");
        assertThat(old.readFrom(0)).isEqualTo(numbers(0, 4_000));
        east.act("back", "resume?accept_loss=true");

        awaitOffset(old, OffsetSpec.latest(), 2_600);
        assertThat(old.readFrom(0)).isEqualTo(both(numbers(0, 2_500), numbers(10_000, 10_100)));
        promoted.write(10_100, 12_000);
        awaitOffset(old, OffsetSpec.latest(), 4_500);
        assertThat(old.awaitTrimmedTo(3_000).readFrom(0)).isEqualTo(both(numbers(0, 2_500), numbers(10_000, 12_000)));
    }
}
