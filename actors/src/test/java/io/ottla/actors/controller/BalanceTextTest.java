package io.ottla.actors.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.remote.Cbor;
import io.ottla.actors.remote.ControlMessage;
import io.ottla.balance.BalanceStatus;
import io.ottla.balance.BalanceText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BalanceTextTest {
    @Test
    void theLargestStatusFitsAMessageAndTheValuesOfAConfigResource() throws IOException {
        String directory = "1:/" + "плата-😀/".repeat(6);
        BalanceStatus.Move move = new BalanceStatus.Move(
                "t".repeat(249), 9_999, "directory", "disk", directory, directory, 1, true, directory);
        BalanceStatus status = new BalanceStatus(
                "auto",
                false,
                List.of(directory),
                null,
                1,
                2,
                3,
                4,
                5,
                List.of(),
                Collections.nCopies(
                        200, new BalanceStatus.BrokerShare(1, "eu-west-1a", 6_000, 6_000, 2_000, 2_000, 50)),
                Collections.nCopies(BalanceStatus.MAX_MOVES, move),
                List.of());

        Map<String, String> entries = new HashMap<>(BalanceText.entries(status));

        assertThat(Cbor.mapper().writeValueAsBytes(status).length).isLessThan(ControlMessage.MAX_BYTES);
        assertThat(entries.values())
                .hasSizeGreaterThan(1)
                .allMatch(value -> value.getBytes(StandardCharsets.UTF_8).length <= Short.MAX_VALUE);
        assertThat(BalanceText.read(entries)).isEqualTo(status);
    }
}
