package io.ottla.server.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/** Drops what the clients of a link log in every round. The link reports its problems once. */
final class LinkClientFilter extends Filter<ILoggingEvent> {
    private static final String SOURCE_ADMIN = "[AdminClient clientId=ottla-mirror-";

    /** It asks where an epoch ends by seeking beyond it, and takes each answer for a truncation. */
    private static final String EPOCH_READER = "[Consumer clientId=ottla-link-epochs,";

    private static final String WATCH = "[Consumer clientId=ottla-link-watch,";

    @Override
    public FilterReply decide(ILoggingEvent event) {
        String message = String.valueOf(event.getMessage());
        return message.startsWith(SOURCE_ADMIN) || message.startsWith(EPOCH_READER) || message.startsWith(WATCH)
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
