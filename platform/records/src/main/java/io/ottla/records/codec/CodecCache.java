package io.ottla.records.codec;

import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.schemas.InvalidSchema;
import io.ottla.schemas.LruCache;
import io.ottla.schemas.NamedSchema;
import io.ottla.schemas.SchemaType;
import java.util.List;

/** The codecs of this process. They are found by their texts and never by an id, so no change of a registry outdates one. Thread-safe. */
public final class CodecCache {
    private static final int CAPACITY = 1_000;

    /** About what a parsed schema takes for each character of its text. */
    private static final int BYTES_PER_CHAR = 32;

    private static final long MOST_BYTES = HeapShare.SCHEMA_CACHES.bytes();
    private static final LruCache<Key, PlainCodec> CODECS =
            new LruCache<>(CAPACITY, MOST_BYTES, (key, codec) -> key.bytes());

    static {
        CODECS.limitBy(HeapAccount.OF_PROCESS
                .work()
                .cache(HeapShare.SCHEMA_CACHES, MOST_BYTES, CODECS, LruCache::weight, LruCache::trim)::limit);
    }

    private record Key(SchemaType type, String text, List<NamedSchema> references, boolean fromLevel1) {
        long bytes() {
            return BYTES_PER_CHAR
                    * (text.length()
                            + references.stream()
                                    .mapToLong(one -> one.text().length())
                                    .sum());
        }
    }

    private CodecCache() {}

    /** As {@link PlainCodec#of}, which throws {@link InvalidSchema}. */
    public static PlainCodec of(SchemaType type, String text, List<NamedSchema> references, boolean fromLevel1) {
        return CODECS.get(
                new Key(type, text, references, fromLevel1), key -> PlainCodec.of(type, text, references, fromLevel1));
    }
}
