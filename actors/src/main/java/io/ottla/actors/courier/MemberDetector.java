package io.ottla.actors.courier;

import akka.event.EventStream;
import akka.remote.FailureDetector;
import akka.remote.PhiAccrualFailureDetector;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.ottla.actors.courier.state.Outboxes;
import io.ottla.actors.time.Uptime;
import java.time.Duration;

/** Akka's failure detector, which expects heartbeats at the courier's interval, and bears at least the node's {@link Silence}. */
public final class MemberDetector implements FailureDetector {
    private final PhiAccrualFailureDetector phi;
    private final Silence silence;
    private volatile long heardMs;

    /** Made by Akka, once for each watched member. */
    public MemberDetector(Config config, EventStream events) {
        phi = new PhiAccrualFailureDetector(
                config.withValue(
                        "heartbeat-interval", ConfigValueFactory.fromAnyRef(Duration.ofMillis(Outboxes.INTERVAL_MS))),
                events);
        silence = Silence.of(events);
    }

    @Override
    public boolean isAvailable() {
        return phi.isAvailable() || Uptime.ms() - heardMs < silence.ms();
    }

    @Override
    public boolean isMonitoring() {
        return phi.isMonitoring();
    }

    @Override
    public void heartbeat() {
        heardMs = Uptime.ms();
        phi.heartbeat();
    }
}
