package io.ottla.storage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.Sizes;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The fast path against the walk through a reader, on intact and damaged records. {@code -Dseed=} replays one run. */
class RecordSkimProperties {
    private static final long NOW = 1_700_000_000_000L;
    private static final int SPREAD_MS = 100_000;

    /** Those that are cheap enough to be drawn thousands of times. */
    private static final Sizes SHORT_FIELDS = Sizes.FIELDS.between(0, 2 * Sizes.READER_WINDOW);

    static LongStream seeds() {
        String seed = System.getProperty("seed");
        return seed == null ? LongStream.range(0, 50) : LongStream.of(Long.parseLong(seed));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void acceptsOrdinaryRecordsWithoutTheWalk(long seed) {
        ByteBuffer batch = batch(new Random(seed), NOW);

        long max = RecordSkim.maxTimestamp(
                records(batch),
                BatchHeader.recordCount(batch, 0),
                BatchHeader.baseTimestamp(batch, 0),
                0,
                Long.MAX_VALUE,
                false);

        assertThat(max).isEqualTo(BatchHeader.maxTimestamp(batch, 0));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void changesNoVerdict(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 1_000; round++) {
            ByteBuffer batch = batch(random, random.nextInt(10) == 0 ? 0 : NOW);
            int count = BatchHeader.recordCount(batch, 0) + (random.nextInt(10) == 0 ? random.nextInt(3) - 1 : 0);
            damage(random, batch);
            LogConfig config = config(random);
            boolean logAppendTime = random.nextInt(10) == 0;

            assertThat(verdict(batch, count, config, logAppendTime, true))
                    .as("round %d", round)
                    .isEqualTo(verdict(batch, count, config, logAppendTime, false));
        }
    }

    private static String verdict(ByteBuffer batch, int count, LogConfig config, boolean logAppendTime, boolean skim) {
        RecordWindow reader = new RecordWindow();
        RecordWalk walk = new RecordWalk(reader);
        walk.expect(config, false, BatchHeader.baseTimestamp(batch, 0), logAppendTime, NOW);
        try {
            if (skim) {
                walk.walk(records(batch), count);
            } else {
                reader.startOn(records(batch));
                walk.walk(count);
            }
            return walk.maxTimestamp() + " " + walk.rejection() + " " + walk.errors();
        } catch (IOException malformed) {
            return malformed.toString();
        }
    }

    private static LogConfig config(Random random) {
        return LogConfig.DEFAULT.toBuilder()
                .cleanupPolicy(Set.of(random.nextInt(4) == 0 ? CleanupPolicy.COMPACT : CleanupPolicy.DELETE))
                .timestampType(random.nextInt(4) == 0 ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME)
                .timestampBeforeMaxMs(random.nextInt(4) == 0 ? random.nextInt(SPREAD_MS) : Long.MAX_VALUE)
                .timestampAfterMaxMs(random.nextInt(4) == 0 ? random.nextInt(SPREAD_MS) : Long.MAX_VALUE)
                .build();
    }

    private static void damage(Random random, ByteBuffer batch) {
        int recordBytes = batch.limit() - BatchHeader.BYTES;
        for (int left = random.nextInt(3); left > 0; left--) {
            int at = BatchHeader.BYTES + random.nextInt(recordBytes);
            batch.put(at, (byte) (random.nextBoolean() ? random.nextInt(256) : batch.get(at) + random.nextInt(5) - 2));
        }
        if (random.nextInt(10) == 0) {
            batch.limit(BatchHeader.BYTES + random.nextInt(recordBytes));
        }
    }

    private static ByteBuffer batch(Random random, long aroundMs) {
        SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(4)];
        for (int i = 0; i < records.length; i++) {
            Header[] headers = new Header[random.nextInt(3)];
            for (int header = 0; header < headers.length; header++) {
                headers[header] = new RecordHeader("h".repeat(random.nextInt(3)), bytes(random));
            }
            long timestamp = Math.max(BatchHeader.NONE, aroundMs + random.nextInt(2 * SPREAD_MS) - SPREAD_MS);
            records[i] = new SimpleRecord(timestamp, bytes(random), bytes(random), headers);
        }
        return MemoryRecords.withRecords(Compression.NONE, records).buffer();
    }

    private static byte[] bytes(Random random) {
        if (random.nextInt(5) == 0) {
            return null;
        }
        byte[] bytes = new byte[random.nextInt(30) == 0 ? SHORT_FIELDS.draw(random) : random.nextInt(4)];
        random.nextBytes(bytes);
        return bytes;
    }

    private static ByteBuffer records(ByteBuffer batch) {
        return batch.duplicate().position(BatchHeader.BYTES);
    }
}
