package io.ottla.integration.rest;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Collects the lines about changes that the nodes of this JVM write to the audit log. */
public final class AuditLines implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger("kafka.authorizer.logger");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };

    /** Begins to collect. */
    public AuditLines() {
        appender.start();
        logger.addAppender(appender);
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
    }

    /** The changes that have this text, as {@code PRINCIPAL ACTION RESOURCE with DETAILS} without quotes. */
    public List<String> about(String text) {
        return lines.stream()
                .filter(line -> line.contains(" made change = ") && line.contains(text))
                .map(line -> line.replaceFirst(
                                "^Principal = (.*?) through = .*? made change = (\\w+) on resource =", "$1 $2")
                        .replace("\"", ""))
                .toList();
    }

    @Override
    public void close() {
        logger.setLevel(null);
        logger.setAdditive(true);
        logger.detachAppender(appender);
    }
}
