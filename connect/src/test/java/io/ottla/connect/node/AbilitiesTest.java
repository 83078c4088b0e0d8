package io.ottla.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.connect.definition.HostSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

class AbilitiesTest {
    private static final String AVRO = "value.converter=io.confluent.connect.avro.AvroConverter";
    private static final String URL = "schema.registry.url=http://registry";

    @ParameterizedTest
    @CsvSource({
        ",, true",
        "connector.class=com.example.Missing,, false",
        "connector.class=${file:f:class},, true",
        "connector.plugin.version=0.0.1,, false",
        "transforms=t transforms.t.type=com.example.Missing,, false",
        "transforms=t transforms.t.type=org.apache.kafka.connect.transforms.ValueToKey,, true",
        "exactly.once.support=required,, false",
        "exactly.once.support=required, exactly.once.source.support=enabled, true",
        AVRO + ",, false",
        "," + AVRO + ", false",
        AVRO + "," + URL + ", true",
        AVRO + " value.converter." + URL + ",, true",
        "value.converter=org.apache.kafka.connect.storage.StringConverter," + AVRO + ", true"
    })
    void aNodeNeedsEveryPluginAndTheConvertersRegistry(String ofConnector, String ofWorker, boolean runs) {
        Map<String, String> config = settings(ofConnector);
        config.putIfAbsent("connector.class", "io.ottla.connect.worker.SinkTaskTest$Demo");

        AtomicBoolean cutOff = new AtomicBoolean();
        Abilities abilities =
                new Abilities(new InstalledPlugins(List.of()), new HostSettings(settings(ofWorker)), cutOff::get);

        assertThat(abilities.canRun(config)).isEqualTo(runs);
        cutOff.set(true);
        assertThat(abilities.canRun(config)).as("while the node is cut off").isFalse();
    }

    @Test
    void aNodeWhosePluginIsRemovedCannotRunItsConnector(@TempDir Path folder) throws IOException {
        ClassWriter type = new ClassWriter(0);
        type.visit(
                Opcodes.V17, Opcodes.ACC_PUBLIC, "a/Gone", null, "org/apache/kafka/connect/sink/SinkConnector", null);
        try (var jar = new JarOutputStream(Files.newOutputStream(folder.resolve("gone-1.0.jar")))) {
            jar.putNextEntry(new JarEntry("a/Gone.class"));
            jar.write(type.toByteArray());
        }
        Abilities abilities =
                new Abilities(new InstalledPlugins(List.of(folder)), new HostSettings(Map.of()), () -> false);
        Map<String, String> config = Map.of("connector.class", "a.Gone");
        assertThat(abilities.canRun(config)).isTrue();

        Files.delete(folder.resolve("gone-1.0.jar"));

        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            abilities.plugins().noticeRemovals();
            assertThat(abilities.canRun(config)).isFalse();
        });
    }

    private static Map<String, String> settings(String text) {
        Map<String, String> settings = new HashMap<>();
        for (String setting : text == null ? new String[0] : text.split(" ")) {
            settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return settings;
    }
}
