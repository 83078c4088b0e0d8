package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.controller.BrokerLink.Addressee;
import io.ottla.actors.controller.BrokerLink.Heartbeat;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.actors.time.ClusterClock;
import io.ottla.actors.time.Uptime;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Safety rule M12: a node that is cut off together with its controller has no controller. */
class ControllerContactTest {
    private static final UUID PROCESS = UUID.randomUUID();
    private static final long CUT_OFF_EPOCH = 5;

    @Test
    void onlyAControllerThatHearsItsVotersCountsAsHeard() {
        ControllerContact contact = new ControllerContact(
                PROCESS,
                new ClusterGate(),
                epoch -> epoch == CUT_OFF_EPOCH,
                new ClusterClock(Clock.systemUTC(), Uptime::ms));
        long startedMs = contact.heardAtMs();
        await().until(() -> Uptime.ms() > startedMs);

        assertThat(contact.accepts(heartbeat(CUT_OFF_EPOCH))).isTrue();
        assertThat(contact.heardAtMs()).isEqualTo(startedMs);

        assertThat(contact.accepts(heartbeat(CUT_OFF_EPOCH + 1))).isTrue();
        assertThat(contact.heardAtMs()).isGreaterThan(startedMs);
    }

    private static Heartbeat heartbeat(long epoch) {
        return new Heartbeat(
                epoch,
                2,
                PROCESS,
                1,
                false,
                0,
                Optional.of(new Addressee("cluster", 1, PROCESS)),
                Optional.empty(),
                List.of(),
                null);
    }
}
