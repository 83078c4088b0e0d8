package io.ottla.server.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;

/**
 * Passes events to an appender on a thread of its own, so that a hung disk or a paused terminal holds up no other thread (safety
 * rule M11). Events that find the queue full are dropped, and the log says how many.
 */
final class QueuedAppender extends AsyncAppender {
    private final LoggerContext loggers;
    private long dropped;

    QueuedAppender(LoggerContext loggers, Appender<ILoggingEvent> target, int maxEvents) {
        this.loggers = loggers;
        setContext(loggers);
        setQueueSize(maxEvents);
        setDiscardingThreshold(0);
        setNeverBlock(true);
        addAppender(target);
    }

    @Override
    protected synchronized void append(ILoggingEvent event) {
        if (getRemainingCapacity() < (dropped == 0 ? 1 : 2)) {
            dropped++;
            return;
        }
        if (dropped > 0) {
            String message = dropped + " log events were dropped, because the log could not be written in time";
            super.append(new LoggingEvent(null, loggers.getLogger(Logging.class), Level.WARN, message, null, null));
            dropped = 0;
        }
        super.append(event);
    }
}
