package io.ottla.protocol.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.security.QuotaEntity;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.metrics.QuotaMetrics.Client;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotaLimitsTest {
    private static final String KEY = QuotaType.PRODUCE.key();

    /** Parses {@code user=alice,client-id}. A type without a name is the default. */
    static QuotaEntity entity(String text) {
        Map<String, Optional<String>> names = new HashMap<>();
        for (String part : text.split(",")) {
            String[] pair = part.split("=");
            names.put(pair[0], pair.length == 1 ? Optional.empty() : Optional.of(pair[1]));
        }
        return new QuotaEntity(names);
    }

    static QuotaLimits limits(String entity, QuotaType type, double value) {
        return new QuotaLimits(Map.of(entity(entity), Map.of(type.key(), value)));
    }

    @Test
    void eachMoreSpecificEntityTakesPrecedenceAndDecidesWhoShares() {
        Map<QuotaEntity, Map<String, Double>> quotas = new HashMap<>();
        for (String next : List.of(
                "client-id",
                "client-id=app",
                "user",
                "user,client-id",
                "user,client-id=app",
                "user=alice",
                "user=alice,client-id",
                "user=alice,client-id=app")) {
            double value = quotas.size() + 1.0;
            quotas.put(entity(next), Map.of(KEY, value));
            Client sharedBy =
                    new Client(KEY, next.contains("user") ? "alice" : "", next.contains("client") ? "app" : "");

            assertThat(new QuotaLimits(quotas).find(QuotaType.PRODUCE, "alice", "app"))
                    .as(next)
                    .contains(new Limit(sharedBy, value));
        }
    }

    @Test
    void ignoresQuotasOfOtherUsersAndTypes() {
        QuotaLimits limits = limits("user=alice", QuotaType.PRODUCE, 1);

        assertThat(limits.find(QuotaType.PRODUCE, "bob", "alice")).isEmpty();
        assertThat(limits.find(QuotaType.FETCH, "alice", "")).isEmpty();
    }

    @Test
    void boundsTheMemoryOfManyLongClientIds() {
        Limit limit = limits("client-id", QuotaType.PRODUCE, 1)
                .find(QuotaType.PRODUCE, "", "x".repeat(30_000))
                .orElseThrow();
        assertThat(limit.sharedBy().clientId()).hasSizeLessThan(300);

        UsageTable<Integer, Object> table = new UsageTable<>(Object::new, (meter, nowMs) -> true);
        Object busy = table.of(-1, 0);
        Object idle = table.of(-2, 0);
        for (int client = 0; client < UsageTable.CAPACITY; client++) {
            table.of(client, 0);
            assertThat(table.of(-1, 0)).isSameAs(busy);
        }
        assertThat(table.of(-2, 0)).isNotSameAs(idle);
    }

    @Test
    void longClientIdsAreShortenedAndStayApart() throws Exception {
        QuotaLimits limits = limits("client-id", QuotaType.PRODUCE, 1);
        Sizes.ofLimit("quota.QuotaLimits", "MAX_CLIENT_ID_CHARS", (chars, within) -> {
            String id = "x".repeat(chars - 1);
            Client one =
                    limits.find(QuotaType.PRODUCE, "", id + "1").orElseThrow().sharedBy();
            Client other =
                    limits.find(QuotaType.PRODUCE, "", id + "2").orElseThrow().sharedBy();

            assertThat(one.clientId().equals(id + "1"))
                    .as("%d characters", chars)
                    .isEqualTo(within);
            assertThat(one).isNotEqualTo(other);
        });
    }
}
