package io.ottla.limits;

/**
 * What a cluster may write or send only from a certain level of the feature {@code ottla.version} on, because older versions cannot
 * read it. A released capability keeps its level, and a new one takes the level of the version in development.
 */
public enum Capability {
    /** SCRAM users, delegation tokens, ACLs and quotas in the metadata. */
    SECURITY(2),
    /** Links, and the state of their mirrors. */
    LINKS(2),
    /** A partition stores whose copy was lost, which replicas are to be copied again, and how many replicas it is to have. */
    REPLICA_DETAILS(2),
    /** The event that skips leader epochs after a quorum recovery. */
    SKIPPED_EPOCHS(2),
    /** The Schema Registry gives guids, inherits settings and prints Protobuf files as Confluent's does. */
    STANDARD_SCHEMAS(2),

    /** A partition stores its mover and its pin, and brokers read the balancer's messages. */
    BALANCER(3),
    /** The controller throttles an operator's moves. */
    MOVE_THROTTLE(3),
    /** Share groups (KIP-932). */
    SHARE_GROUPS(3),
    /** Streams groups (KIP-1071). */
    STREAMS_GROUPS(3),
    /** Tiered storage (safety rule T15). */
    TIERED_STORAGE(3),
    /** A recreated topic begins above the leader epochs of the deleted one. */
    RAISED_EPOCHS(3),
    /** Nodes without the role broker. */
    BROKERLESS_NODES(3),
    /** Replacing the cluster's secret. It also works in a cluster of a lower level, once every node reads this one. */
    SECRET_REPLACEMENT(3),
    /** Nodes bundle the messages that they send to each other. */
    BUNDLES(3),

    /** The write-ahead log. Older versions would start without the records that are only in it. */
    WRITE_AHEAD_LOG(4),
    /** Nodes apply the ACLs of groups, and read a caller's groups in tickets and forwarded calls. */
    TOKEN_GROUPS(4),
    /** Share groups store leases, delays and drops, and finished records make room at once. */
    STORED_LEASES(4),
    /** Brokers report outages of the store, and ask for repairs and take-overs. */
    TIER_REPAIR(4),
    /** A mirrored partition stores that it has never caught up. */
    FIRST_COPY(4),
    /** Elections wait for replicas to report their logs. A process that reads this level reports them in a cluster of any level. */
    LOG_REPORTS(4),

    /** A log's notes are one file, and none of its files has a temporary name. Older versions would not read them. */
    LOG_NOTES(5),
    /** The receipt of a lease is signed for its user alone. Older versions verify it with the caller's groups. */
    USER_RECEIPTS(5),
    /** A node has several fetch sessions with a leader's node. Older versions close the first when the second opens. */
    LEADER_STREAMS(5),
    /** A restored topic stores where it came from, and a restore in place asks the controller to skip ids and epochs. */
    RESTORE_ORIGINS(5),
    /** A link stores the deadlines of promotes and how far it has compared promoted topics. Its keeper can accept single gaps. */
    LINK_WATCH(5),
    /** A topic's data contract. Older versions would append the records that break it. */
    CONTRACTS(5),
    /** A share partition sends its coordinator only what has changed, and stores which records were only released. */
    SHARE_STATE_CHANGES(5),
    /** The backup: copies of topics, kept tombstones, loads onto the disks, and saved users, settings and links. */
    BACKUP(5),

    /** Connect runs only signed configurations. Older versions sign none. */
    SIGNED_CONNECTORS(6),
    /** Topics have three replicas by default, and two of them must be in sync. Older versions would count one as enough. */
    REPLICATED_DEFAULTS(6),
    /** A replica that forced each record stays eligible through a crash. Older versions do not say what they have forced. */
    DURABLE_ELIGIBILITY(6),
    /** The nodes' own dead letters have their records also under ACLs. Older versions would show them to other readers. */
    GUARDED_DEAD_LETTERS(6),
    /** A user's credential holds the old password for a time. Older versions would refuse that password. */
    OLD_PASSWORDS(6),
    /** The position of a stream over HTTP is short, and names its topic. Older versions read only lists of offsets. */
    STREAM_POSITIONS(6),
    /** A key encrypts all records in the store, manifests hold small uploads, and copies fill logs. Older versions read none of that. */
    WHOLE_BACKUP(6),
    /** A contract can admit only the newest versions, and demand formats. Older versions would store the records that break that. */
    STRICTER_CONTRACTS(6),
    /** Controllers note that the cluster runs, and a start skips ids by the time since. Older versions note nothing. */
    SAFE_STARTS(6);

    private final int level;

    Capability(int level) {
        this.level = level;
    }

    /** The lowest level that allows it. */
    public int level() {
        return level;
    }

    /** Whether a cluster of this level has it, or a process that reads up to this level. */
    public boolean isAllowedAt(int level) {
        return level >= this.level;
    }
}
