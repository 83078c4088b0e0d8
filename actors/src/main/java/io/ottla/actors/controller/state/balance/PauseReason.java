package io.ottla.actors.controller.state.balance;

import io.ottla.balance.BalanceStatus;
import java.util.Locale;
import java.util.Optional;

/** Why the balancer starts no move. Alert rules may name the labels, so the constants must not be renamed. */
public enum PauseReason {
    /** {@code ottla.balance.mode} is {@code off}. */
    OFF,
    /** A broker is fenced or shutting down. */
    BROKER_DOWN,
    /** Healing or a decommission is at work. */
    HEALING,
    /** A broker has sent no current report. */
    NO_REPORT,
    /** A broker or the controller changed a moment ago. */
    SETTLING;

    /** The name in metrics and in the plan. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean is(Optional<BalanceStatus.Pause> pause) {
        return pause.filter(why -> why.reason().equals(label())).isPresent();
    }

    BalanceStatus.Pause because(String message) {
        return new BalanceStatus.Pause(label(), message);
    }
}
