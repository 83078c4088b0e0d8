package io.ottla.actors.courier;

import akka.event.EventStream;
import akka.remote.PhiAccrualFailureDetector;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.ottla.actors.courier.state.Outboxes;
import java.time.Duration;

/** Akka's failure detector, which expects heartbeats at the courier's interval instead of the configured one. */
public final class MemberDetector extends PhiAccrualFailureDetector {
    /** Made by Akka, once for each watched member. */
    public MemberDetector(Config config, EventStream events) {
        super(
                config.withValue(
                        "heartbeat-interval", ConfigValueFactory.fromAnyRef(Duration.ofMillis(Outboxes.INTERVAL_MS))),
                events);
    }
}
