package io.ottla.actors.node.vitals;

import io.ottla.actors.controller.BrokerLink;
import io.ottla.actors.courier.Courier;

/**
 * The actors that a node cannot run without. They depend on each other, so when one stops, the whole node restarts as a
 * new incarnation ({@link Vitals}). See {@code docs/internals/supervision.md}.
 */
public enum VitalActor {
    /** Finds the cluster, downs members that are gone, and notices when this node is no longer a member. */
    MEMBERSHIP("ottla-membership"),

    /** Exchanges heartbeats and bundles of messages with the other members. */
    COURIER(Courier.ACTOR),

    /** Keeps this node's copy of the metadata journal. */
    VOTER("ottla-voter"),

    /** Takes the metadata journal over, and writes it, when the controller runs here. */
    JOURNAL_WRITER("ottla-journal-writer"),

    /**
     * The controller, which runs on one node of the cluster. It is restarted when it fails. Akka does not restart a singleton that has
     * stopped, so its node ends then, and another node takes over.
     */
    CONTROLLER("singletonManagercontroller/controller"),

    /** Passes this node's commands on to the controller. */
    CONTROLLER_PROXY("controller-proxy"),

    /** Registers the node, applies the metadata, and runs the replicas. */
    BROKER("ottla-broker"),

    /** Answers the controller's heartbeats. */
    HEARTBEATS(BrokerLink.NODE),

    /** Reassembles the controller's metadata messages. */
    METADATA(BrokerLink.METADATA),

    /** Finds stalled log directories, unreachable leaders and isolated partitions. */
    SELF_CHECK("ottla-self-check"),

    /** Takes the leaders' proposals for in-sync replicas to the controller. */
    ISR_PROPOSER("isr-proposer"),

    /** Runs this node's group coordinators. */
    GROUPS("group-coordinators"),

    /** Runs this node's transaction coordinators. */
    TRANSACTIONS("transaction-coordinators"),

    /** Runs this node's share coordinators. */
    SHARE_STATES("share-coordinators"),

    /** Finds and repairs damage in logs. */
    LOG_CHECKER("log-checker"),

    /** Compacts logs. */
    LOG_CLEANER("log-cleaner");

    private final String path;

    VitalActor(String path) {
        this.path = path;
    }

    /** Where it is in the node's actor system, below {@code /system/}. */
    public String path() {
        return path;
    }
}
