package io.ottla.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectSettingsTest {
    @Test
    void readsAWorkerFileAndRefusesRestExtensionsByName(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("worker.properties"), "config.storage.topic=old\nlisteners=http://:8083");
        AbstractConfig given = ConnectSettingGroup.GROUP.read(Map.of("ottla.connect.config", file.toString()));
        assertThat(new ConnectSettings(given, Map.of(), folder).topic("placement"))
                .isEqualTo("old-placement");
        assertThat(new ConnectSettings(given, Map.of(), folder).groupCheckMs()).isEqualTo(2_000);
        assertThat(new ConnectSettings(ConnectSettingGroup.GROUP.read(Map.of()), Map.of(), folder).groupCheckMs())
                .isEqualTo(30_000);
        Files.writeString(file, "rest.extension.classes=a.B");
        assertThatThrownBy(() -> new ConnectSettings(given, Map.of(), folder))
                .hasMessageStartingWith("rest.extension.classes");
    }

    @Test
    void connectorsGetTheTransportButNotTheNodesLogin() {
        ConnectSettings settings = new ConnectSettings(
                ConnectSettingGroup.GROUP.read(Map.of()),
                Map.of("security.protocol", "SASL_SSL", "sasl.jaas.config", "node", "ssl.keystore.location", "key"),
                Path.of(""));
        assertThat(settings.start(Map.of()).properties())
                .containsEntry("producer.security.protocol", "SASL_SSL")
                .doesNotContainKeys("admin.sasl.jaas.config", "producer.ssl.keystore.location");
    }

    @Test
    void onlyTheSharedProcessOpensPorts() {
        String options = "-Dcom.sun.management.jmxremote.port=1 -agentlib:jdwp=address=2 -javaagent:jmx.jar=3:rules.yml"
                + " -javaagent:jolokia.jar=host=a,port=4 -javaagent:tracing.jar -Da=1";
        AbstractConfig given = ConnectSettingGroup.GROUP.read(Map.of("ottla.connect.jvm.options", options));
        assertThat(new ConnectSettings(given, Map.of(), Path.of("")).isolatedJvmOptions())
                .containsExactly("-Xmx512m", "-javaagent:tracing.jar", "-Da=1");
    }

    @Test
    void jvmOptionsFollowTheHeap() {
        AbstractConfig given = ConnectSettingGroup.GROUP.read(Map.of("ottla.connect.jvm.options", "-Da=1  -Db=2"));
        assertThat(new ConnectSettings(given, Map.of(), Path.of("")).jvmOptions())
                .containsExactly("-Xmx512m", "-Da=1", "-Db=2");
    }
}
