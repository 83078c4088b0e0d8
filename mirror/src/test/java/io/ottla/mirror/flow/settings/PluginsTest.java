package io.ottla.mirror.flow.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.mirror.flow.Mirror;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.List;
import org.apache.kafka.connect.mirror.ReplicationPolicy;
import org.junit.jupiter.api.Test;

class PluginsTest {
    @Test
    void pluginsSeeKafkasApiAndNotTheLibrariesOfTheNode() throws IOException, ClassNotFoundException {
        try (URLClassLoader plugins = Plugins.loader("")) {
            assertThat(plugins.loadClass(ReplicationPolicy.class.getName())).isSameAs(ReplicationPolicy.class);
            for (String hidden :
                    List.of("akka.Done", "io.prometheus.metrics.model.snapshots.Labels", Mirror.class.getName())) {
                assertThatThrownBy(() -> plugins.loadClass(hidden)).isInstanceOf(ClassNotFoundException.class);
            }
            assertThat(plugins.getResource("reference.conf")).isNull();
        }
    }
}
