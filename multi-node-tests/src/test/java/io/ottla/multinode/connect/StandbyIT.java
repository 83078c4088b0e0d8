package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with the plugins, to which a link copies Connect's topics. */
@Tag("system")
@Tag("part:connect")
class StandbyIT {
    @RegisterExtension
    static final NodeExtension EAST =
            NodeExtension.with(settings -> connect(settings).renamed("standby-east"));

    @RegisterExtension
    static final NodeExtension WEST =
            NodeExtension.with(settings -> connect(settings).renamed("standby-west"));

    private static NodeSettings connect(NodeSettings settings) {
        return settings.with("ottla.connect.stall.ms", "5000")
                .with("ottla.connect.offset.flush.interval.ms", "100")
                .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter");
    }

    @Test
    void connectorsStartAfterAFailoverOnlyWhenTheOperatorSaysSo(@TempDir Path dir) throws IOException {
        for (OttlaProcess node : List.of(EAST.process(), WEST.process())) {
            Plugins.installScripted(Plugins.of(node), dir.resolve("classes"));
        }
        ConnectClient east = new ConnectClient(EAST.process().addresses().http());
        ConnectClient west = new ConnectClient(WEST.process().addresses().http());
        ScriptedConnector source = new ScriptedConnector(EAST.bootstrap(), dir, "lines", false).withTopic();
        source.feed(3);
        east.create("lines", source.config());
        ScriptedConnector spare = new ScriptedConnector(EAST.bootstrap(), dir, "spare", false).withTopic();
        east.create("spare", spare.config());
        east.awaitHealthy("spare");
        await().until(
                        () -> east.get("/connectors/lines/offsets").body().findValuesAsText("next"),
                        List.of("3", "3")::equals);

        onWest("mirror", "link", "create", "east", "--source", EAST.bootstrap(), "--topics", ".*");
        awaitMirrors();
        drill(west, "configs-placement", "configs", "offsets", "status");
        if (Form.of(false, true)) {
            drill(west, "configs", "configs-placement", "offsets", "status");
        }
        assertThat(west.get("/connectors").body().toString()).contains("read-only mirrors");
        onWest("mirror", "link", "failover", "east", "--all");
        west.awaitStall("lines", "ottla connect start");
        // A worker file from Kafka Connect names the cluster, also if it is the node's own.
        WEST.process().restartWith(WEST.process().settings().with("ottla.connect.bootstrap.servers", WEST.bootstrap()));
        west.awaitTask("lines", "state", "UNASSIGNED");
        west.awaitStall("lines", "ottla connect start");
        assertThat(source.lines("started")).hasSize(1);

        assertThat(onWest("connect", "edit", "spare", "--own")).contains("changed the owner");
        onWest("connect", "stop", "spare");
        onWest("connect", "offsets", "spare", "--reset", "--yes");
        east.stop("lines");
        onWest("connect", "edit", "lines", "--set", "note=edited");
        assertThat(onWest("connect", "start")).contains("starting the connectors");
        west.awaitHealthy("lines");
        assertThat(source.lines("started"))
                .as("no task starts with the settings from before the edit")
                .hasSize(2);
        WEST.process().restartWith(WEST.process().settings());
        source.feed(1);

        ScriptedConnector moved = new ScriptedConnector(WEST.bootstrap(), dir, "lines", false);
        await().untilAsserted(() -> assertThat(moved.output()).containsExactlyInAnyOrderElementsOf(source.input()));
        assertThat(onWest("connect", "start")).contains("no connector waits");
    }

    private static void awaitMirrors() {
        await().untilAsserted(() -> assertThat(onWest("mirror", "link", "status"))
                .doesNotContain("ALIGNING")
                .containsPattern("lines +MIRRORING +2 +0")
                .containsPattern("connect-offsets +MIRRORING +25 +0")
                .containsPattern("connect-status +MIRRORING +5 ")
                .containsPattern("connect-configs-placement +MIRRORING +1 ")
                .containsPattern("connect-configs +MIRRORING +1 +0"));
    }

    /** Fails over, and ends that as the manual says. No connector starts, and Connect creates none of its topics again. */
    private static void drill(ConnectClient west, String... deletedInOrder) {
        onWest("mirror", "link", "failover", "east", "--all");
        west.awaitStall("lines", "ottla connect start");
        for (String topic : deletedInOrder) {
            assertThat(Ottla.at(WEST.bootstrap(), "topic", "delete", "_ottla-connect-" + topic, "--yes")
                            .output())
                    .contains("deleted");
        }
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", WEST.bootstrap()))) {
            Set<String> rest = admin.listTopics()
                    .names()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            assertThat(rest).noneMatch(topic -> topic.startsWith("_ottla-connect"));
            admin.deleteTopics(rest)
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        onWest("mirror", "link", "resume", "east", "--all");
        awaitMirrors();
    }

    private static String onWest(String... command) {
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of("--url", WEST.httpUrl()));
        return Ottla.run(words.toArray(String[]::new)).output();
    }
}
