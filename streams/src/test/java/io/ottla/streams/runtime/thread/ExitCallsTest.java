package io.ottla.streams.runtime.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExitCallsTest {
    @Test
    void onlyAnExitCalledFromTheEngineCounts() {
        assertThat(ExitCalls.exitsFromEngine(
                        Stream.of("java.lang.Runtime.exit", ActiveTask.class.getName() + ".process")))
                .isTrue();
        assertThat(ExitCalls.exitsFromEngine(Stream.of("java.lang.Runtime.exit", "Shop.main")))
                .isFalse();
        assertThat(ExitCalls.fromCallback()).isFalse();
    }
}
