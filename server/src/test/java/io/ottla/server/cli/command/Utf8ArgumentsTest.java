package io.ottla.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class Utf8ArgumentsTest {
    private final byte[] typed = "město=Plzeň".getBytes(StandardCharsets.UTF_8);
    private final List<String> damaged = List.of(new String(typed, StandardCharsets.US_ASCII));

    @Test
    void restoresArgumentsFromTheirBytes() {
        assertThat(Utf8Arguments.restore(damaged, List.of(new byte[] {'j'}, typed), StandardCharsets.US_ASCII))
                .containsExactly("město=Plzeň");
    }

    @Test
    void refusesADamagedArgumentWithoutItsBytes() {
        assertThatThrownBy(() -> Utf8Arguments.restore(damaged, List.of(), StandardCharsets.US_ASCII))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("LC_ALL");
    }
}
