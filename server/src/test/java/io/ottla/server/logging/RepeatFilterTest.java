package io.ottla.server.logging;

import static io.ottla.server.logging.RepeatFilter.AGAIN_AFTER_MS;
import static io.ottla.server.logging.RepeatFilter.TRANSPORT;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatFilterTest {
    private final RepeatFilter filter = new RepeatFilter();

    @Test
    void onlyTheTransportsRepeatsWithinAMinuteAreDropped() {
        assertThat(List.of(
                        passes(TRANSPORT, "a", 0),
                        passes("io.ottla.Node", "a", 1),
                        passes(TRANSPORT, "a", 2),
                        passes(TRANSPORT, "a", AGAIN_AFTER_MS),
                        passes(TRANSPORT, "b", AGAIN_AFTER_MS)))
                .containsExactly(true, true, false, true, true);
    }

    private boolean passes(String logger, String message, long timeMs) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName(logger);
        event.setMessage(message);
        event.setTimeStamp(timeMs);
        return filter.decide(event) != FilterReply.DENY;
    }
}
