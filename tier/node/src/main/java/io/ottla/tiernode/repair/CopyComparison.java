package io.ottla.tiernode.repair;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.time.Uptime;
import io.ottla.tier.read.BackupRecords;
import io.ottla.tier.read.Loader;
import io.ottla.tiernode.job.Job;
import io.ottla.tiernode.job.TierContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;

/** Compares a partition's copy with the records that a consumer gets from the cluster. Blocks. */
record CopyComparison(Consumer<byte[], byte[]> consumer, Loader loader, Job job) {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int MAX_AWAITED_KEYS = 100_000;

    /** The first difference. The copy may have what the log has deleted, and a compacted one may lack what a later record replaces. */
    Optional<String> difference(TopicPartition partition, TierPointer copy, boolean compacted) throws IOException {
        BackupRecords stored = new BackupRecords(loader, copy);
        Optional<Record> next = stored.next();
        Map<ByteBuffer, Long> awaited = new HashMap<>();
        consumer.assign(List.of(partition));
        consumer.seek(partition, copy.start());
        long heardMs = Uptime.ms();
        while (consumer.position(partition) < copy.end()) {
            job.requireCaller();
            if (Uptime.ms() - heardMs > TierContext.TIMEOUT.toMillis()) {
                return Optional.of("the cluster serves no record from offset " + consumer.position(partition) + " on");
            }
            for (ConsumerRecord<byte[], byte[]> own : consumer.poll(POLL)) {
                heardMs = Uptime.ms();
                while (next.filter(one -> one.offset() < own.offset()).isPresent()) {
                    next = stored.next();
                }
                Optional<Record> copied = next.filter(one -> one.offset() == own.offset());
                boolean due = own.offset() < copy.end();
                if (due && (copied.isPresent() ? !isSame(own, copied.get()) : !compacted)) {
                    return Optional.of("the copy " + (copied.isPresent() ? "has another record at" : "lacks")
                            + " offset " + own.offset());
                }
                if (due && compacted && own.key() != null) {
                    awaited.remove(ByteBuffer.wrap(own.key()));
                    if (copied.isEmpty() && own.value() != null && awaited.size() < MAX_AWAITED_KEYS) {
                        awaited.put(ByteBuffer.wrap(own.key()), own.offset());
                    }
                }
            }
        }
        return awaited.values().stream().sorted().findFirst().map(offset -> "the copy lacks offset " + offset);
    }

    private static boolean isSame(ConsumerRecord<byte[], byte[]> own, Record copied) {
        return own.timestamp() == copied.timestamp()
                && Arrays.equals(own.key(), Utils.toNullableArray(copied.key()))
                && Arrays.equals(own.value(), Utils.toNullableArray(copied.value()))
                && Arrays.equals(own.headers().toArray(), copied.headers());
    }
}
