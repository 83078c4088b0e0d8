package io.ottla.limits.level;

/**
 * What a cluster may write or send only from a certain level of the feature {@code ottla.version} on, because the release before cannot
 * read it. A new capability takes {@link #NEWEST_LEVEL}. Each release deletes those that its {@link #OLDEST_LEVEL} has.
 */
public enum Capability {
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
    SAFE_STARTS(6),
    /** Records wait for their time in a topic of their own. Older versions would store them unchecked, and deliver none. */
    SCHEDULED_RECORDS(6),
    /** A queue keeps the order of keys, and its state has redriven jobs. Older versions keep no order, and cannot read that state. */
    ORDERED_QUEUES(6),
    /** Topics replicate through the store, and pin their leaders to a rack. Older versions would take a pointer for an empty answer. */
    RACK_PATHS(6);

    /** The level of a new cluster, and the highest that this version reads. */
    public static final int NEWEST_LEVEL = 6;

    /** The level of the release before, and the lowest at which this version runs. A cluster of a lower level migrates to it. */
    public static final int OLDEST_LEVEL = 5;

    private final int level;

    Capability(int level) {
        this.level = level;
    }

    /** The lowest level that allows it. */
    public int level() {
        return level;
    }

    /** The refusal of something that needs it, in a cluster of a lower level. */
    public String neededBy(String what) {
        return what + " needs level " + level
                + " of ottla.version: upgrade every node, then run 'ottla cluster level --raise'.";
    }

    /** Whether a cluster of this level has it, or a process that reads up to this level. */
    public boolean isAllowedAt(int level) {
        return level >= this.level;
    }
}
