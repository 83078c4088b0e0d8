package io.ottla.tier.simulation;

import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.partition.AppendReply;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.producer.ProducerStateSummary;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Idempotent and transactional producers, and their coordinator. They also write to deposed leaders. */
final class Producers {
    private static final long BACKFILL_MS = Duration.ofDays(400).toMillis();

    private final Cluster cluster;
    private final World world;
    private final List<Producer> producers = new ArrayList<>();
    private long nextId;

    private static final class Producer {
        final boolean transactional;
        long id;
        int sequence;
        SimpleRecord[] last = {};

        Producer(long id, boolean transactional) {
            this.id = id;
            this.transactional = transactional;
        }
    }

    Producers(Cluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
        for (int count = 0; count < 5; count++) {
            producers.add(new Producer(nextId++, count % 2 == 1));
        }
    }

    /** A third of the time, the producers write a backfill. */
    private long timestampMs() {
        long ordinaryMs = world.wallMs() + world.random.nextInt(1_000) - 700;
        return world.wallMs() / 4_000 % 3 == 0 ? world.wallMs() - BACKFILL_MS : ordinaryMs;
    }

    /** From when a record with this timestamp must stay for the retention. */
    static long retainedFromMs(long timestampMs) {
        return timestampMs < World.BEGIN_MS - BACKFILL_MS / 2 ? timestampMs + BACKFILL_MS : timestampMs;
    }

    /** The last producer writes seldom, so that its retries concern batches in the store. */
    void produce(HostedReplica leader) {
        Producer producer = producers.get(world.chance(0.04) ? 4 : world.random.nextInt(4));
        if (producer.transactional || producer.last.length == 0 || world.chance(0.8)) {
            producer.sequence += producer.last.length;
            producer.last = new SimpleRecord[1 + world.random.nextInt(3)];
            Arrays.setAll(
                    producer.last,
                    index -> new SimpleRecord(
                            timestampMs(), ("value " + world.random.nextInt(1_000)).getBytes(StandardCharsets.UTF_8)));
        }
        MemoryRecords records = producer.transactional
                ? MemoryRecords.withTransactionalRecords(
                        Compression.NONE, producer.id, (short) 0, producer.sequence, producer.last)
                : MemoryRecords.withIdempotentRecords(
                        Compression.NONE, producer.id, (short) 0, producer.sequence, producer.last);
        long endBefore = leader.log().logEndOffset();
        if (leader.append(records, AppendOrigin.CLIENT) instanceof AppendReply.Refused) {
            // An earlier batch is lost, or the store is ahead.
            producer.id = nextId++;
            producer.sequence = 0;
            producer.last = new SimpleRecord[0];
        } else if (leader.log().logEndOffset() == endBefore) {
            world.seen.add(World.Event.DUPLICATE);
        }
    }

    /** Ends this share of the open transactions. Every leader is told the same outcome. */
    void endTransactions(double share) {
        for (HostedReplica leader : cluster.leaders()) {
            for (ProducerStateSummary open : known(leader)) {
                if (open.transactionStartOffset() >= 0 && world.chance(share)) {
                    boolean commits = open.transactionStartOffset() % 2 == 0;
                    TransactionEnd end = new TransactionEnd(
                            new TransactionalProducer(open.producerId(), (short) 0), 0, commits, false);
                    leader.append(MarkerBatch.of(end, world.wallMs()), AppendOrigin.COORDINATOR);
                }
            }
        }
    }

    /** A coordinator also ends a transaction that lies below the start of a leader's copy, and that only a follower remembers. */
    private List<ProducerStateSummary> known(HostedReplica leader) {
        List<ProducerStateSummary> known = new ArrayList<>(leader.producers());
        if (!world.faulty && known.stream().allMatch(one -> one.transactionStartOffset() < 0)) {
            cluster.replicas().stream()
                    .filter(one -> one.isCurrent()
                            && one.log().logEndOffset() == leader.log().logEndOffset())
                    .flatMap(one -> one.producers().stream())
                    .filter(one -> one.transactionStartOffset() >= 0
                            && one.transactionStartOffset() < leader.log().logStartOffset())
                    .limit(1)
                    .forEach(known::add);
        }
        return known;
    }
}
