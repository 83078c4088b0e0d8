package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.streams.task.Origin;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.processor.RecordContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WriteCacheTest {
    private final Map<String, byte[]> stored = new HashMap<>();
    private final List<String> published = new ArrayList<>();
    private final CacheBudget budget = new CacheBudget(1000);
    private boolean full;
    private final WriteCache<String> cache = new WriteCache<>(
            new WriteCache.Backing<String>() {
                @Override
                public byte @Nullable [] read(String key) {
                    return stored.get(key);
                }

                @Override
                public void write(String key, byte @Nullable [] value) {
                    if (full) {
                        throw new ProcessorStateException("disk full");
                    }
                    if (value == null) {
                        stored.remove(key);
                    } else {
                        stored.put(key, value);
                    }
                }

                @Override
                public boolean needsOldValue(byte @Nullable [] newValue) {
                    return true;
                }

                @Override
                public void publish(
                        String key,
                        byte @Nullable [] value,
                        byte @Nullable [] oldValue,
                        @Nullable RecordContext origin) {
                    published.add(Arrays.toString(oldValue) + " to " + Arrays.toString(value));
                }
            },
            budget,
            new AtomicLong(),
            new Metrics().sensor("hits"));

    @Test
    void aFullCachePublishesOneChangeForEachKey() {
        stored.put("k", new byte[] {1});
        cache.put("k", 1, new byte[] {2}, null);
        cache.spill();
        budget.resize(0);
        cache.put("k", 1, new byte[] {3}, null);
        assertThat(published).containsExactly("[1] to [3]");
    }

    @Test
    void aFailedWriteKeepsTheUpdate() {
        cache.put("k", 1, new byte[] {1}, null);
        full = true;
        assertThatThrownBy(cache::flush).hasMessage("disk full");
        full = false;
        cache.flush();
        assertThat(published).containsExactly("null to [1]");
    }

    @Test
    void discardingUndoesASpilledDeletion() {
        stored.put("k", new byte[] {1});
        cache.put("k", 1, null, null);
        cache.spill();
        cache.discard();
        assertThat(stored).containsKey("k");
    }

    @Test
    void anInputCountsOnlyIfItsBytesAreKept() {
        Origin large = new Origin("in", 0, 0, 0, new RecordHeaders(), null, new byte[1024]);
        cache.put("k", 1, new byte[] {1}, large);
        assertThat(cache.dirty()).isFalse();
        budget.trimOrigins(Origin::withoutBytes);
        cache.put("k", 1, new byte[] {2}, large);
        assertThat(cache.dirty()).isTrue();
    }

    @Test
    void theHeadersOfAnInputCount() {
        budget.trimOrigins(Origin::withoutBytes);
        var token = new RecordHeaders().add("token", new byte[1_500]);

        cache.put("k", 1, new byte[] {1}, new Origin("in", 0, 0, 0, token, null, null));

        assertThat(cache.dirty()).isFalse();
    }
}
