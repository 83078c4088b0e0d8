package io.ottla.parts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeTroublesTest {
    @Test
    void aSourceThatFailsOrIsSilentIsATroubleAndHidesNoOther() {
        NodeTroubles troubles = new NodeTroubles();
        Trouble found = new Trouble(Trouble.LINK, "east", "why");
        troubles.add("connectors", () -> {
            throw new IllegalStateException("broken");
        });
        troubles.addRemote("flows", CompletableFuture::new);
        troubles.add("links", () -> List.of(found));

        assertThat(troubles.collect().join())
                .containsExactly(
                        new Trouble(Trouble.UNKNOWN, "connectors", "broken"),
                        new Trouble(Trouble.UNKNOWN, "flows", "no answer within 3000 ms"),
                        found);
    }
}
