package io.ottla.connect.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.connect.definition.HostSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private static Map<String, String> settings(String text) {
        Map<String, String> settings = new HashMap<>();
        for (String setting : text == null ? new String[0] : text.split(" ")) {
            settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return settings;
    }
}
