package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeConfigTest {
    @Test
    void omitsOnlyTheReceptionistFromAkkasExtensions() {
        String key = "akka.actor.typed.library-extensions";
        Config config = NodeConfig.of("127.0.0.1", 0, Path.of("journal"), 1);
        assertThat(config.getStringList(key)).isEmpty();
        assertThat(ConfigFactory.defaultReference().getStringList(key))
                .containsOnly("akka.actor.typed.receptionist.Receptionist$");
    }

    @Test
    void raisesAkkasStartUpTimeouts() {
        Config config = NodeConfig.of("127.0.0.1", 0, Path.of("journal"), 1);
        for (String key : List.of("akka.logger-startup-timeout", "akka.remote.artery.bind.bind-timeout")) {
            assertThat(config.getDuration(key))
                    .isEqualTo(Duration.ofSeconds(60))
                    .isGreaterThan(ConfigFactory.defaultReference().getDuration(key));
        }
    }
}
