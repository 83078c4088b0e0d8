package io.ottla.server.schedule;

import io.ottla.actors.time.Uptime;
import io.ottla.console.records.Cursor;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.records.RecordLimit;
import io.ottla.parts.ContractPreview;
import io.ottla.server.schedule.state.Entry;
import io.ottla.server.schedule.state.Move;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Reads the records of a move from the log, and holds back those that their topics would refuse. For one thread. */
final class Cargo {
    /** The {@code batch.size} of a mover's producer. */
    static final int BATCH_BYTES = 64 << 10;

    private static final long MAX_BYTES = 4 << 20;

    /** Records that lie far apart take a read each. */
    private static final long MAX_READING_MS = 100;

    final List<ProducerRecord<byte[], byte[]>> tombstones = new ArrayList<>();
    final List<Delivery> deliveries = new ArrayList<>();

    private final Schedule schedule;
    private final Function<String, Target> targets;
    private final ContractPreview contracts;
    private final Map<String, Long> bytesByTopic = new HashMap<>();
    private long bytes;

    /** A record as its topic gets it. */
    record Delivery(Entry entry, ProducerRecord<byte[], byte[]> record, Target target) {}

    Cargo(Schedule schedule, Function<String, Target> targets, ContractPreview contracts) {
        this.schedule = schedule;
        this.targets = targets;
        this.contracts = contracts;
    }

    /** Claims entries of the move. Its lanes have equal shares of the time and of the bytes. */
    void load(Move move, boolean delivers) {
        int lanes = move.portions().size();
        try (ScheduleLog.Cursor cursor = schedule.log.new Cursor()) {
            for (Iterator<List<Entry>> portions = move.portions().iterator();
                    portions.hasNext() && bytes < 2 * MAX_BYTES; ) {
                long endMs = Uptime.ms() + MAX_READING_MS / lanes;
                long endBytes = bytes + MAX_BYTES / lanes;
                for (Entry entry : portions.next()) {
                    if (!load(move, entry, cursor, delivers) || bytes > endBytes || Uptime.ms() > endMs) {
                        break;
                    }
                }
            }
        }
    }

    /** Returns false if the entry must wait for the next move. */
    private boolean load(Move move, Entry entry, ScheduleLog.Cursor cursor, boolean delivers) {
        Optional<ConsumerRecord<byte[], byte[]>> stored = cursor.at(entry.offset());
        if (stored.isEmpty()) {
            schedule.tell(timetable -> timetable.remove(entry));
            return true;
        }
        if (delivers && schedule.ask(_ -> entry.isPending())) {
            Scheduled record = Scheduled.decode(stored.get()).orElseThrow();
            Target target = targets.apply(record.topic());
            Optional<String> obstacle = target.obstacle(record)
                    .or(() -> target.outage(target.partitionOf(record, entry.offset())))
                    .or(() -> contracts.refusal(record.writer(), ScheduledTopic.MOVER, record.toTarget(null)));
            if (obstacle.isPresent()) {
                schedule.tell(
                        timetable -> timetable.hold(entry, obstacle.get(), false, target, System.currentTimeMillis()));
                return true;
            }
            // Kafka's producer can retry a batch that is too large for its topic until it times out.
            int limit = target.log().maxMessageBytes();
            if (limit < BATCH_BYTES
                    && bytesByTopic.merge(record.topic(), (long) record.batchBytes(), Long::sum) > limit) {
                return false;
            }
            bytes += record.batchBytes()
                    + (long) RecordLimit.HEADER_BYTES * record.headers().size();
            deliveries.add(new Delivery(entry, record.toTarget(target.partitionOf(record, entry.offset())), target));
        }
        move.claim(entry);
        tombstones.add(ScheduleLog.tombstone(stored.get()));
        return true;
    }
}
