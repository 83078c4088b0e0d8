package io.ottla.budget.starts;

import static io.ottla.budget.table.Checkout.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.budget.starts.Starts.Count;
import io.ottla.budget.table.CostTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartsTest {
    private final Starts starts = new Starts();

    @Test
    void countsNeitherRestartsNorSharedNodes() {
        starts.node("first", () -> false);
        starts.node("first", () -> false);
        starts.node("second", () -> false);
        starts.node("shared", () -> true);

        assertThat(starts.endOfClass()).isEqualTo(new Count(2, 0));
        assertThat(starts.endOfClass()).isEqualTo(new Count(0, 0));
    }

    @Test
    void countsEachCommandOnceThatStartsAJvm() {
        starts.command(List.of("/opt/ottla", "topic", "list"));
        starts.command(List.of("/opt/ottla", "topic", "list"));
        starts.command(List.of("/jdk/bin/java", "Peer"));
        starts.command(List.of("bash", "-c", "echo a | ./ottla produce t"));
        starts.command(List.of("kcat", "-F", "/tmp/ottla-client/settings"));
        starts.command(List.of("sh", "-c", "kill -STOP 7"));

        assertThat(starts.endOfClass()).isEqualTo(new Count(0, 3));
    }

    @Test
    void failsAClassThatExceedsItsRow() {
        CostTable table = table("LogTest broker system rotation 3 10 20 -");

        assertThat(StartsCheck.excess("LogTest", table, new Count(3, 14))).isEmpty();
        assertThat(StartsCheck.excess("LogTest", table, new Count(4, 0)).orElseThrow())
                .contains("started 4 nodes", "has 3 and 10");
        assertThat(StartsCheck.excess("LogTest", table, new Count(0, 15))).isPresent();
        assertThat(StartsCheck.excess("NewTest", table, new Count(1, 0)).orElseThrow())
                .contains("has no row");
    }
}
