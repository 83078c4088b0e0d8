package io.ottla.connect.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpreadTest {
    @Test
    void aNodeThatReturnsGetsOneTaskOfEachConnector() {
        Spread spread = new Spread(List.of("a", "b", "back"), (node, connector) -> true);
        int placed = 0;
        for (String connector : List.of("x", "y", "z")) {
            for (int task = 0; task < 3; task++) {
                String node = placed++ % 2 == 0 ? "a" : "b";
                spread.owned(new Unit(connector, task), node, node);
            }
        }

        assertThat(spread.moves((node, connector) -> node.equals("back")))
                .extracting(move -> move.unit().connector())
                .containsExactlyInAnyOrder("x", "y", "z");
    }
}
