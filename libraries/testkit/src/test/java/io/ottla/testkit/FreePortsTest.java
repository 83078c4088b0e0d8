package io.ottla.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    @Test
    void givesNoPortTwiceAndNoneThatTheSystemHandsOut() {
        List<Integer> first = FreePorts.take(300);
        List<Integer> second = FreePorts.take(300);
        FreePorts.release(first);
        FreePorts.release(second);

        assertThat(second)
                .hasSize(300)
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(first)
                .allMatch(port -> port < 32_768);
    }
}
