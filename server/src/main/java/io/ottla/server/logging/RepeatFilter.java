package io.ottla.server.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/** Drops a line of Akka's transport that equals its previous one. It writes one for each message from a node that has quarantined this one. */
final class RepeatFilter extends Filter<ILoggingEvent> {
    static final String TRANSPORT = "akka.remote.artery.ArteryTransport";
    static final long AGAIN_AFTER_MS = 60_000;

    private String last = "";
    private long lastMs;

    @Override
    public FilterReply decide(ILoggingEvent event) {
        return TRANSPORT.equals(event.getLoggerName()) && repeats(event) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }

    private synchronized boolean repeats(ILoggingEvent event) {
        if (event.getFormattedMessage().equals(last) && event.getTimeStamp() - lastMs < AGAIN_AFTER_MS) {
            return true;
        }
        last = event.getFormattedMessage();
        lastMs = event.getTimeStamp();
        return false;
    }
}
