package io.ottla.admin.group;

import io.ottla.admin.Partitions;
import io.ottla.clients.read.RecordReader;
import io.ottla.limits.conventions.Letter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Compares dead letters with the records at their jobs' offsets. A topic gets a new id when it is restored or mirrored, and also when it
 * is made anew. Only the records tell whether its offsets still mean the same jobs.
 */
final class SameJobs {
    /** Jobs that lie further apart are fetched separately. */
    private static final int MAX_GAP = 10_000;

    private SameJobs() {}

    /** The digest of the job that a letter has a copy of. */
    static String digest(Letter letter) {
        return digest(letter.key(), letter.record());
    }

    /** The digests of the jobs that the partition has at these offsets. Blocks. */
    static Map<Long, String> digests(
            RecordReader reader, Admin admin, TopicPartition partition, NavigableSet<Long> offsets) {
        Map<Long, String> found = new HashMap<>();
        if (offsets.isEmpty()) {
            return found;
        }
        long end = Objects.requireNonNull(Partitions.offsets(admin, List.of(partition), OffsetSpec.latest())
                .get(partition));
        NavigableSet<Long> stored = offsets.headSet(end, false);
        for (Long first = stored.ceiling(0L); first != null; ) {
            long last = Objects.requireNonNull(stored.floor(first + MAX_GAP));
            var _ = new StoredRange(partition, first, last + 1).visit(reader, job -> {
                if (stored.contains(job.offset())) {
                    found.put(job.offset(), digest(job.key(), job));
                }
                return true;
            });
            first = stored.higher(last);
        }
        return found;
    }

    /** A letter in a compacted topic has an empty value in the place of none, so the two count as equal. */
    private static String digest(byte @Nullable [] key, ConsumerRecord<byte[], byte[]> record) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            add(digest, key);
            add(digest, record.value());
            for (Header header : record.headers()) {
                if (!header.key().startsWith(Letter.HEADER)) {
                    add(digest, header.key().getBytes(StandardCharsets.UTF_8));
                    add(digest, header.value());
                }
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JDK has SHA-256", missing);
        }
    }

    private static void add(MessageDigest digest, byte @Nullable [] field) {
        byte[] bytes = field == null ? new byte[0] : field;
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
        digest.update(bytes);
    }
}
