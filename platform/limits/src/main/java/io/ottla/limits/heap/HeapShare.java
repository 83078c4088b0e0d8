package io.ottla.limits.heap;

import java.util.Locale;

/** Everything that users can make a node keep in its heap. All rows draw on the {@link HeapAccount}. See docs/internals/memory.md. */
public enum HeapShare {
    /** What an empty node needs. */
    NODE,
    /** The groups and transactional ids that this node would take over if another failed. */
    FAILOVER,
    /** Replicas, and the metadata of all partitions. */
    PARTITIONS,
    /** The settings of groups, and the long settings of topics. */
    SETTINGS,
    /** The state of each idempotent producer in each log. */
    PRODUCERS,
    /** Groups with their members and offsets. */
    GROUPS,
    /** Transactional ids. */
    TRANSACTIONAL_IDS,
    /** Share partitions, their stored states, and the partitions of share sessions. */
    SHARE_PARTITIONS,
    /** The registry's schemas and settings. */
    SCHEMAS,
    /** The streams and members of the HTTP port, without their records. */
    HTTP_READERS,

    /** The index of the records that wait for their time. */
    SCHEDULED_RECORDS,

    /** Open connections to the Kafka port. */
    CONNECTIONS(Kind.WORK, 10),
    /** Parsed requests of the Kafka port and their responses, until these are written. */
    REQUESTS(Kind.WORK, 5),
    /** Connections of one listener that have not logged in. */
    PENDING_LOGINS(Kind.WORK, 30),
    /** Login messages above the ordinary size, of one listener. */
    LARGE_LOGINS(Kind.WORK, 64),
    /** The Kerberos logins that are remembered to detect a replay. */
    KERBEROS_REPLAYS(Kind.WORK, 48),
    /** The fetch sessions of consumers. */
    FETCH_SESSIONS(Kind.WORK, 16),
    /** The meters of quotas. */
    QUOTA_METERS(Kind.WORK, 32),
    /** Unfinished TLS handshakes on the port for other nodes. */
    NODE_HANDSHAKES(Kind.WORK, 32),
    /** Lists of groups, offsets and transactional ids, while they are put together. */
    LISTS(Kind.WORK, 3),
    /** HTTP connections that no handler works for, with the bytes that they have sent or not taken. */
    HTTP_CONNECTIONS(Kind.WORK, 6),
    /** Large heads of HTTP requests. */
    HTTP_HEADS(Kind.WORK, 16),
    /** HTTP requests that wait for the check of their password or token. */
    HTTP_LOGINS(Kind.WORK, 64),
    /** The records that HTTP callers read, and the responses that carry them. A setting changes this fraction. */
    READ_RECORDS(Kind.WORK, 5),
    /** The small records that topic streams have read ahead. */
    STREAM_BUFFERS(Kind.WORK, 20),
    /** The JSON of large records that HTTP callers produce. */
    PRODUCED_JSON(Kind.WORK, 3),
    /** The batches of the REST proxy's producers. */
    PRODUCER_BUFFERS(Kind.WORK, 8),
    /** The large subscriptions of the cluster's REST members, counted as JSON. */
    REST_SUBSCRIPTIONS(Kind.WORK, 256),
    /** Large answers of the registry, until they are sent. */
    REGISTRY_ANSWERS(Kind.WORK, 16),

    /** Large records whose contract is being checked, and the decompressors of checks that wait for their next turn. */
    CONTRACT_CHECKS(Kind.WORK, 8),
    /** The objects of replication through the store that leaders write, and again those that followers load. */
    RELAY_OBJECTS(Kind.WORK, 16),
    /** The key maps of compaction. */
    COMPACTION_KEYS(Kind.WORK, 8),
    /** Each cache of parsed schemas. */
    SCHEMA_CACHES(Kind.CACHE, 16),
    /** The manifests and summaries of tiered logs. */
    TIER_INDEXES(Kind.CACHE, 32),
    /** The console's history of lag. */
    LAG_HISTORY(Kind.CACHE, 64),

    /** A decompressed record for an HTTP caller or a dead letter. */
    ONE_RECORD(Kind.ITEM, 16),
    /** A batch whose records are all held as objects. */
    ONE_BATCH(Kind.ITEM, 8),
    /** A decoded key or value. */
    ONE_DECODED_VALUE(Kind.ITEM, 32),
    /** A parsed schema with all that it refers to. */
    ONE_PARSED_SCHEMA(Kind.ITEM, 4),
    /** One match of a JSON Schema's pattern on a long string. A process runs one at a time. */
    ONE_PATTERN_MATCH(Kind.ITEM, 4),
    /** The matches that one step of a search returns. */
    ONE_SEARCH_STEP(Kind.ITEM, 256),
    /** The producers that one replay of a log remembers. */
    ONE_REPLAY(Kind.ITEM, 8),
    /** The listings of the partitions that one tier command looks at side by side. */
    ONE_TIER_JOB(Kind.ITEM, 4);

    /** How a share draws on the account. */
    public enum Kind {
        /** It stays until somebody deletes it. It has no fraction, and may take whatever the other held shares leave. */
        HELD,
        /** It passes. It has a fraction of the heap, or less while the heap is full. */
        WORK,
        /** It can be read again, so it gives way to held shares. */
        CACHE,
        /** It bounds what one input may become (safety rule X1). */
        ITEM
    }

    private final Kind kind;
    private final int divisor;

    HeapShare() {
        this(Kind.HELD, 1);
    }

    HeapShare(Kind kind, int divisor) {
        this.kind = kind;
        this.divisor = divisor;
    }

    /** How it draws on the account. */
    public Kind kind() {
        return kind;
    }

    /** Its fraction of a heap of so many bytes. */
    public long of(long heapBytes) {
        return heapBytes / divisor;
    }

    /** Its fraction of this process's heap. */
    public long bytes() {
        return of(HeapAccount.OF_PROCESS.heapBytes());
    }

    /** How many things of this size fit its fraction, but no more than {@code most}. */
    public int count(long bytesEach, int most) {
        return (int) Math.max(1, Math.min(most, bytes() / bytesEach));
    }

    /** Its name in metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Its name in messages. */
    public String words() {
        return label().replace('_', ' ').replace("http", "HTTP");
    }
}
