package io.ottla.records.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.fuzz.GrowthTarget;
import io.ottla.records.Format;
import io.ottla.records.RecordDecoder;
import io.ottla.records.SchemaCatalog;
import io.ottla.schemas.UnfitData;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A search's conditions, a zero byte, and the text of a record's key, value and header.
 *
 * <p>Findings: an exception other than {@link UnfitData} from the parser; any exception from a comparison.
 */
public final class ConditionsTarget implements GrowthTarget {
    private static final String ORDER = """
            {"id":5,"orderId":7,"city":"K\\u00f6ln","at":"2026-12-26T10:00:00Z","ms":1,"a.b":null,"items":[{"price":19.90},[{"price":3e2}]]}""";

    @Override
    public List<byte[]> seeds() {
        return Stream.of(
                        "id = 5 and $.order_id >= 7 && city ~ \"k\\u00f6\"",
                        "items[0].price != .5e1 AND key.'a.b' == null and items ~ 3",
                        "at < 2026-12-26 11:00:01.5 +01:00 and ms <= 2026-12-26 and headers.h.id > two words")
                .map(conditions -> (conditions + "\0" + ORDER).getBytes(UTF_8))
                .toList();
    }

    /** Each condition is tried on each item of a list, and leaves some garbage. */
    @Override
    public long maxAllocatedBytes() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean accepts(byte[] input) {
        String[] parts = new String(input, UTF_8).split("\0", 2);
        RecordFilter filter;
        try {
            RecordDecoder decoder = new RecordDecoder(Format.AUTO, Format.AUTO, SchemaCatalog.EMPTY, 1);
            filter = new RecordFilter(decoder, Optional.empty(), Optional.empty(), List.of(parts[0]));
        } catch (UnfitData refused) {
            return false;
        }
        byte[] data = parts[parts.length - 1].getBytes(UTF_8);
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>("t", 0, 0, data, data);
        record.headers().add("h", data);
        filter.test(record);
        filter.absentField();
        return true;
    }
}
