package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.HeapBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The budgets that callers can fill leave room for the node, and docs/internals/memory.md shows them. */
class HeapBudgetsTest {
    private static final long MIB = 1 << 20;

    /** The caches with a fixed number of entries, which the page lists. */
    private static final long FIXED_BYTES = 8 * MIB;

    /** One for clients, and the internal one. */
    private static final int SECURED_LISTENERS = 2;

    @ParameterizedTest
    @ValueSource(longs = {96, 128, 256, 1_024, 16_384})
    void addUpToLessThanSevenEighthsOfTheHeap(long heapMiB) {
        assertThat(sum(heapMiB * MIB)).isLessThan(heapMiB * MIB / 8 * 7);
    }

    @Test
    void thePageHasEachShareAndTheSum() throws IOException {
        List<String> expected = new ArrayList<>();
        shares().forEach(share -> expected.add(columns(share)));
        expected.add(columns(heap -> FIXED_BYTES));
        expected.add(columns(HeapBudgetsTest::sum));

        assertThat(Pattern.compile("(?m)^\\|.*?\\| (\\d+\\.\\d \\| \\d+\\.\\d) \\|")
                        .matcher(Files.readString(Path.of("../docs/internals/memory.md")))
                        .results()
                        .map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    private static List<LongUnaryOperator> shares() {
        List<LongUnaryOperator> shares = new ArrayList<>();
        for (HeapBudget budget : HeapBudget.values()) {
            shares.add(budget::of);
        }
        return shares;
    }

    private static long sum(long heap) {
        long ofListener = HeapBudget.PENDING_LOGINS.of(heap) + HeapBudget.LARGE_LOGINS.of(heap);
        return FIXED_BYTES
                + (SECURED_LISTENERS - 1) * ofListener
                + shares().stream().mapToLong(share -> share.applyAsLong(heap)).sum();
    }

    private static String columns(LongUnaryOperator bytes) {
        return String.format(
                Locale.ROOT,
                "%.1f | %.1f",
                bytes.applyAsLong(128 * MIB) / (double) MIB,
                bytes.applyAsLong(1_024 * MIB) / (double) MIB);
    }
}
