package io.ottla.balance;

import java.util.Locale;

/** What the balancer does by itself. */
public enum BalanceMode {
    /** Nothing. */
    OFF,
    /** It plans, and moves only when an operator says so. */
    PLAN,
    /** It plans and moves. */
    AUTO;

    /** The setting that holds the mode. */
    public static final String SETTING = "ottla.balance.mode";

    /** The value of the setting. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
