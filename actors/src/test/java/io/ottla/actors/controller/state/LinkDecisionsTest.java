package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller.MirrorReport;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataImageCodec;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.MirrorImage.State;
import io.ottla.actors.mirror.LinkDescriptions;
import java.util.Random;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkDecisionsTest {
    private final LinkedCluster cluster = LinkedCluster.withMirror(2, "config.retention.ms=1000");

    @ParameterizedTest
    @CsvSource({
        "/links/east, create, a=b, already exists",
        "/links/west, create, bootstrap.servers=west:1, source.cluster.id",
        "/links/a b, create, a=b, link name",
        "/links/west, update, a=b, does not exist",
        "/links/east, update, source.cluster.id=other, cannot change",
        "/links/east, delete, force=false, still mirrors",
        "/mirrors/orders, create, link=east partitions=1, already exists",
        "/mirrors/new, create, link=west partitions=1, does not exist",
        "/mirrors/new, create, link=east partitions=x, number",
        "/mirrors/__consumer_offsets, create, link=east partitions=1, internal",
        "/mirrors/orders, failover, if.setting=note if.value=requested, was cancelled",
        "/mirrors/orders, reverse, link=east, is a mirror",
        "/mirrors/orders, pasue, a=b, Unknown action"
    })
    void refusesBadCommandsAndChangesNothing(String path, String action, String arguments, String reason) {
        long before = cluster.image().sequenceNr();

        assertThat(cluster.change(path, action, arguments.split(" "))).contains(reason);
        assertThat(cluster.image().sequenceNr()).isEqualTo(before);
    }

    @Test
    void onlyTheLinkAddsPartitions() {
        assertThat(cluster.addPartitions(3)).isEqualTo(Errors.POLICY_VIOLATION);

        cluster.command("grow", "partitions=3");

        assertThat(cluster.mirror().partitions()).hasSize(3);
    }

    @Test
    void becomesWritableWhenEveryCurrentLeaderHasEnded() {
        cluster.command("failover");
        cluster.command("failover");
        assertThat(cluster.partition().leaderEpoch()).isEqualTo(65_536);
        MirrorReport ofOldLeader = cluster.ended(0, 5);
        cluster.report(ofOldLeader);
        cluster.moveLeader();
        cluster.report(ofOldLeader);
        cluster.report(cluster.ended(1, 7));
        assertThat(cluster.mirror().state()).isEqualTo(State.CLOSING);
        assertThat(cluster.change("/mirrors/orders", "resume")).contains("CLOSING");

        cluster.report(cluster.ended(0, 5));

        assertThat(LinkDescriptions.of(cluster.image(), "/mirrors/orders").orElseThrow())
                .containsEntry("state", "WRITABLE")
                .containsEntry("1.end.offset", "7");
    }

    @Test
    void suspendsRetentionUntilTheTopicIsWritable() {
        assertThat(Links.replicaSettings(cluster.image(), cluster.topic())).containsEntry("retention.ms", "-1");

        assertThat(cluster.change("/links/east", "delete", "force=true")).isEmpty();
        cluster.report(cluster.ended(0, 0));
        cluster.report(cluster.ended(1, 0));

        assertThat(Links.names(cluster.image())).isEmpty();
        assertThat(Links.replicaSettings(cluster.image(), cluster.topic())).containsEntry("retention.ms", "1000");
    }

    @ParameterizedTest
    @CsvSource({"0, 30000", "60000, 60000"})
    void compactsNoYoungRecordUntilTheTopicIsWritable(String set, String whileMirrored) {
        LinkedCluster linked = LinkedCluster.withMirror(1, "config.min.compaction.lag.ms=" + set);
        assertThat(Links.replicaSettings(linked.image(), linked.topic()))
                .containsEntry("min.compaction.lag.ms", whileMirrored);

        linked.command("failover");
        linked.report(linked.ended(0, 0));

        assertThat(Links.replicaSettings(linked.image(), linked.topic())).containsEntry("min.compaction.lag.ms", set);
    }

    @Test
    void snapshotsKeepLinksAndMirrors() {
        cluster.command("failover");
        cluster.report(cluster.ended(0, 5));

        MetadataImage read = MetadataImageCodec.decode(MetadataImageCodec.encode(cluster.image()));

        assertThat(read.topics().topic("orders")).contains(cluster.topic());
        assertThat(Links.names(read)).containsExactly("east");
    }

    @Test
    void aFreezeEndsWithItsLastOwnerAndKeepsTheEndOfMirroring() {
        cluster.command("failover");
        cluster.report(cluster.ended(0, 5));
        cluster.report(cluster.ended(1, 7));
        cluster.command("freeze", "owner=b");
        cluster.command("freeze", "owner=c");
        cluster.command("unfreeze", "owner=c");
        assertThat(cluster.mirror().state()).isEqualTo(State.FREEZING);
        cluster.command("unfreeze", "owner=b");
        assertThat(LinkDescriptions.of(cluster.image(), "/mirrors/orders").orElseThrow())
                .containsEntry("state", "WRITABLE")
                .containsEntry("0.end.offset", "5");
    }

    @Test
    void aMirrorAsksForThreeReplicasWhileBrokersAreMissing() {
        assertThat(cluster.topic().replicationFactor()).isEqualTo(3);
        assertThat(cluster.partition().replicas()).hasSize(2);
    }

    @Test
    void clustersDrawDisjointProducerIdsOnce() {
        MetadataImage one = withRange(1);
        assertThat(one.nextProducerId()).isLessThan(1L << 53);

        assertThat(one.nextProducerId() >> 32)
                .isPositive()
                .isNotEqualTo(withRange(2).nextProducerId() >> 32);
        assertThat(ProducerIdRange.drawnIfMissing(one, new Random(3))).isEmpty();
    }

    private static MetadataImage withRange(long seed) {
        return MetadataReplay.replay(
                MetadataImage.EMPTY, ProducerIdRange.drawnIfMissing(MetadataImage.EMPTY, new Random(seed)));
    }
}
