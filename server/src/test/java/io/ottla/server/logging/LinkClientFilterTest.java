package io.ottla.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.api.Test;

class LinkClientFilterTest {
    @Test
    void dropsTheTruncationsThatALinkCausesByAskingButNotThoseOfOtherClients() {
        assertThat(decide("ottla-link-epochs")).isEqualTo(FilterReply.DENY);
        assertThat(decide("ottla-link-memory")).isEqualTo(FilterReply.NEUTRAL);
    }

    private static FilterReply decide(String clientId) {
        LoggingEvent event = new LoggingEvent();
        event.setMessage("[Consumer clientId=" + clientId + ", groupId=null] Truncation detected");
        return new LinkClientFilter().decide(event);
    }
}
