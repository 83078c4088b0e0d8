package io.ottla.tier.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.fuzz.FuzzTarget;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.BatchRange;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An index object of the store. The first byte chooses its type. The target corrects the checksum, so that the fuzzer reaches the decoder.
 *
 * <p>Findings: an exception other than {@link StoreException}; a record that is null or lacks a field.
 */
public final class TierTarget implements FuzzTarget {
    private static final int CHECKSUM_AT = 4;
    private static final Entry ENTRY = new Entry(0, 1L << 33, 1L << 40, -1, 77, "c/t/0/d/stem", 2, -9);
    private static final Page PAGE = new Page(List.of(ENTRY, ENTRY));
    private static final List<Record> SAMPLES = List.of(
            new Manifest(
                    new TopicFacts("orders", 3, 2, Map.of("retention.ms", "-1")),
                    1_700_000_000_000L,
                    5,
                    1L << 33,
                    List.of(new EpochStart(4, 5)),
                    List.of(PageName.of(PAGE, "c/t/0/p/page", 12)),
                    List.of(ENTRY),
                    List.of("old/topic")),
            PAGE,
            new Summary(
                    List.of(new Summary.Chunk(0, new BatchRange(0, 10, 0, 4096, 99, 7))),
                    List.of(new AbortedTransaction(1, 2, 3, 4)),
                    new byte[] {1, 2, 3}),
            new TakeOver(List.of(3L, 0L), Optional.of("owner"), List.of(7L, 0L)));

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (Record sample : SAMPLES) {
            seeds.add(FuzzTarget.input(seeds.size(), TierCodec.encode(sample)));
        }
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) {
        byte[] object = FuzzTarget.content(input);
        if (object.length >= CHECKSUM_AT + Integer.BYTES) {
            ByteBuffer.wrap(object).putInt(CHECKSUM_AT, TierCodec.checksum(object));
        }
        Record sample = SAMPLES.get(FuzzTarget.choice(input) % SAMPLES.size());
        try {
            Record decoded = TierCodec.decode("key", object, OptionalInt.empty(), sample.getClass());
            assertThat(decoded).isNotNull().hasNoNullFieldsOrProperties();
            return true;
        } catch (StoreException refused) {
            return false;
        }
    }
}
