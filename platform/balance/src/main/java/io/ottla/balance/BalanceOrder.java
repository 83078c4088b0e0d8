package io.ottla.balance;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What an operator tells the balancer. An order is a change of one entry of its config resource, whose value is the argument. */
public enum BalanceOrder {
    /** Runs the plan once. */
    EXECUTE,
    /** Ends the run. */
    CANCEL,
    /** Empties the directory {@code BROKER:PATH}. */
    DRAIN,
    /** Lifts the cordon of the directory {@code BROKER:PATH}, which also ends its drain. */
    UNCORDON,
    /** Unpins a list of {@code TOPIC} or {@code TOPIC:PARTITION}. */
    UNPIN;

    /** The topic name of the balancer's config resource. */
    public static final String RESOURCE = "/balance";

    /** The order with this entry's name. */
    public static Optional<BalanceOrder> named(String label) {
        return Stream.of(values()).filter(order -> order.label().equals(label)).findAny();
    }

    /** The entry's name. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
