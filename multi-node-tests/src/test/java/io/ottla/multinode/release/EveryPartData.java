package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.clock.ClockAgentJar;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** A node with data of every part that 0.3.0 has, and a durable one after a power failure. */
final class EveryPartData {
    private static final String SCRIPT = "release-0.3.0.sh";
    private static final String POWER_FAILURE = "power-failure";

    /** It does not look for damage, so it knows of a hole only from the log's note. */
    private static final NodeSettings DURABLE_NODE = QueueData.enable(
                    ReleaseData.enable(NodeSettings.named("release-0.3.0-durable")))
            .with("ottla.log.check.interval.ms", "0");

    private EveryPartData() {}

    static void writePowerFailure(Fixture durable) throws IOException {
        try (OttlaProcess node = durable.startRelease(durable.node(DURABLE_NODE))) {
            HoleData.write(node);
            durable.remember("leases", LeaseData.write(node));
            WriteAheadData.writeAndLosePower(node);
            durable.pack(POWER_FAILURE);
            node.closeAndForget();
        }
    }

    static void write(Fixture fixture) throws IOException {
        Path lostData = Files.createTempDirectory("ottla-fixtures-");
        TierData lost;
        try (OttlaProcess node = fixture.startRelease(settings(fixture).withData(lostData))) {
            lost = TierData.write(node, 1);
            node.closeAndForget();
        }
        Folders.delete(lostData);
        try (OttlaProcess source = LinkData.startFirstSource(fixture);
                OttlaProcess node = fixture.startRelease(settings(fixture))) {
            fixture.remember("lost-cluster", lost.clusterId());
            fixture.remember("tier", lost.takeOver(node));
            fixture.remember("data", ReleaseData.write(node, 1));
            SecurityData.write(node);
            LinkData.write(node, source.bootstrap());
            PinData.write(node);
            ConnectorData.write(node, fixture);
            StreamsData.write(node, fixture);
            ProfileData.write(fixture);
            fixture.keepPrinted(Scripts.run(SCRIPT, node, fixture.folder()));
            source.terminate();
            fixture.packBothEndings(node);
            source.closeAndForget();
        }
    }

    static void assertWhole(Version release, String ending, Path folder) throws IOException {
        Fixture fixture = Fixture.unpack(release, ending, folder);
        TierData tier = fixture.recall("tier", TierData.class);
        tier.assertRestored(settings(fixture).withData(folder.resolve("restored")));
        ConnectorData connector = ConnectorData.install(fixture);
        if (ending.equals(Fixture.KILLED)) {
            Migration.killAtEachStep(fixture, settings(fixture), "table-0");
        }

        try (OttlaProcess source = OttlaProcess.launch(LinkData.sourceOf(fixture));
                OttlaProcess node = OttlaProcess.start(settings(fixture))) {
            Migration.assertDone(node);
            fixture.recall("data", ReleaseData.class).assertWhole(node);
            LinkData link = LinkData.follow(node, source);
            assertThat(Scripts.run(SCRIPT, node, folder))
                    .contains("delayed", "shop")
                    .isEqualTo(Fixture.printed(release));
            tier.assertWhole(node);
            TierData.assertOwns(node, TierData.storeOf(fixture).resolve(fixture.recall("lost-cluster", String.class)));
            PinData.assertWhole(node);
            connector.assertWhole(node);
            new StreamsData(fixture).assertWhole(node);
            link.assertWhole(node);
            source.closeAndForget();
            ProfileData.assertReaches(node, fixture);
            ProfileData.assertLogsIn(SecurityData.assertWhole(node), fixture);
            node.closeAndForget();
        }
    }

    /** A lease or a delay lasts 12 hours at most, so the node first runs at the time of the failure. */
    static void assertWholeAfterPowerFailure(Version release, Path folder) {
        Fixture fixture = Fixture.unpack(release, POWER_FAILURE, folder);
        LeaseData leases = fixture.recall("leases", LeaseData.class);
        NodeSettings settings = fixture.node(DURABLE_NODE);
        String clock = ClockAgentJar.in(folder).option(Duration.between(Instant.now(), leases.soonAfter()));
        WriteAheadData.assertOnlyInTheWriteAheadLog(settings.data().orElseThrow());
        NodeSettings atTheTime = settings.withEnvironment("OTTLA_NODE_OPTS", clock);
        if (release.level() < Migration.LEVEL) {
            Migration.killAtEachStep(fixture, atTheTime, "holed-0");
        }
        try (OttlaProcess node = OttlaProcess.start(atTheTime)) {
            Migration.assertDone(node);
            HoleData.assertNoted(node);
            WriteAheadData.assertWhole(node);
            leases.assertRunning(node);

            node.restartWith(settings);
            leases.assertDelayHasEnded(node);
            WriteAheadData.assertWhole(node);
            node.closeAndForget();
        }
    }

    private static NodeSettings settings(Fixture fixture) {
        NodeSettings node = SecurityData.enable(fixture.node(ReleaseData.enable(NodeSettings.named("release-0.3.0"))));
        return TierData.enable(
                StreamsData.enable(ConnectorData.enable(QueueData.enable(node))), TierData.storeOf(fixture));
    }
}
