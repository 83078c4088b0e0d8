package io.ottla.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.clients.ClusterClients;
import io.ottla.connect.state.Standby;
import io.ottla.web.peer.NodeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectNodeTest {
    @TempDir
    Path data;

    @Test
    void aLoginFromAFileDoesNotSetConnectUp() throws IOException {
        Path file = data.resolve("password");
        Map<String, String> login = Map.of("ottla.connect.user", "etl", "ottla.connect.password.file", file.toString());
        assertThatThrownBy(() -> settings(login)).hasMessageStartingWith("ottla.connect.password.file");
        Files.writeString(file, "secret\n");
        assertThat(settings(login).isSetUp()).isFalse();
        assertThat(settings(login).start(Map.of()).properties().get("producer.sasl.jaas.config"))
                .contains("password=\"secret\"");
    }

    @Test
    void topicsAloneDoNotActivateConnect() {
        var host = new ConnectNode.Host(
                "cluster",
                1,
                () -> "",
                true,
                topic -> Optional.of(Uuid.ONE_UUID),
                topics -> Standby.NONE,
                ClusterClients.anonymous(""),
                NodeKey::random,
                Optional.empty(),
                () -> false,
                user -> false,
                null);
        try (ConnectNode node = new ConnectNode(settings(Map.of()), host)) {
            node.activateIfUsed();
            assertThat(node.obstacle()).as("an activation in progress").isEmpty();
            assertThatThrownBy(node::ifUsed).hasMessageContaining("not set up");
            assertThatThrownBy(node::activate).hasMessageContaining("not set up");
        }
    }

    @Test
    void aSettingOrThePluginFolderSetsConnectUp() throws IOException {
        assertThat(settings(Map.of("ottla.connect.heap", "1g")).isSetUp()).isTrue();
        ConnectSettings defaults = settings(Map.of());
        Files.createDirectory(data.resolve("plugins"));
        assertThat(defaults.isSetUp()).isTrue();
        assertThat(defaults.topic("placement")).isEqualTo(ConnectSettingGroup.DEFAULT_PLACEMENT_TOPIC);
    }

    private ConnectSettings settings(Map<String, String> given) {
        return new ConnectSettings(ConnectSettingGroup.GROUP.read(given), Map.of(), data);
    }
}
