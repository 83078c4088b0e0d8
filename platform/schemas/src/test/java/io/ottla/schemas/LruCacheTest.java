package io.ottla.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LruCacheTest {
    @Test
    void evictsTheLeastRecentlyUsedEntry() {
        LruCache<String, Integer> cache = new LruCache<>(2);
        cache.put("a", 1);
        cache.put("b", 2);
        assertThat(cache.get("a", key -> 9)).isEqualTo(1);
        assertThat(cache.get("c", key -> 3)).isEqualTo(3);
        assertThat(cache.get("b")).isNull();
        assertThat(cache.get("a")).isEqualTo(1);
    }

    @Test
    void evictsByWeightAndKeepsTheNewestEntry() {
        LruCache<String, Integer> cache = new LruCache<>(100, 10, (key, value) -> value);
        cache.put("a", 4);
        cache.put("b", 9);
        cache.put("b", 5);
        cache.put("c", 5);
        assertThat(Stream.of("a", "b", "c").map(cache::get)).containsExactly(null, 5, 5);

        cache.put("d", 11);
        assertThat(Stream.of("b", "c", "d").map(cache::get)).containsExactly(null, null, 11);
    }
}
