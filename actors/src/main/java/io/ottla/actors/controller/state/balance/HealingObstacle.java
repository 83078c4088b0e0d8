package io.ottla.actors.controller.state.balance;

/** What keeps a partition from getting its replicas until an operator acts. */
enum HealingObstacle {
    /** A replica has to leave, and there is no leader to copy from. */
    NO_LEADER,
    /** A replica has to leave, and the brokers that would have the partition are down. */
    BROKERS_DOWN,
    /** A replica has to leave, and one that stays on a running broker does not catch up. */
    OUT_OF_SYNC,
    /** All log directories of the other brokers are cordoned, have failed or do not answer. */
    NO_DIRECTORY,
    /** The copy fits on no other broker. */
    NO_ROOM
}
