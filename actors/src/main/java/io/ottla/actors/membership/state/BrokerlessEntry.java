package io.ottla.actors.membership.state;

/** The refusal of a node that was a broker, and starts without that role (safety rule M14). */
public final class BrokerlessEntry {

    private BrokerlessEntry() {}

    /** Why a node cannot drop its broker, and the way out. */
    public static String whyNotOf(int id) {
        return "node " + id + " is a broker of its cluster: add broker to --roles, or run 'ottla cluster decommission "
                + id + "' and start with an empty data folder";
    }
}
