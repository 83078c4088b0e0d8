package io.ottla.server.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.server.cli.command.UsageError;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyValuesTest {
    @Test
    void readsPairsWithFurtherEqualsSigns() {
        assertThat(KeyValues.parseAll("--set", List.of("a=b=c", "d=", "a=x"))).isEqualTo(Map.of("a", "x", "d", ""));
        assertThatThrownBy(() -> KeyValues.parse("--set", "=x")).isInstanceOf(UsageError.class);
    }
}
