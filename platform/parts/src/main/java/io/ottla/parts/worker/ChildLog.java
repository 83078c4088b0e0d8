package io.ottla.parts.worker;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** Puts what a child JVM writes to its standard error into the node's log, so that it has the node's file and format. */
final class ChildLog {
    /** Makes the child write its events as this class reads them. */
    static final String OPTION = "-Dlogback.configurationFile=ottla-worker-logback.xml";

    /** The child's own levels decide what is logged, and not those that the node has for the same names. */
    private static final String LOGGERS = "worker.";

    private ChildLog() {}

    /** An exception of the child, whose class the node may not have. */
    private static final class Thrown extends Exception {
        Thrown(JsonNode thrown) {
            super(
                    thrown.path("className").asText()
                            + (thrown.hasNonNull("message")
                                    ? ": " + thrown.path("message").asText()
                                    : ""),
                    of(thrown.path("cause")));
            List<StackTraceElement> steps = new ArrayList<>();
            thrown.path("stepArray")
                    .forEach(step -> steps.add(new StackTraceElement(
                            step.path("className").asText(),
                            step.path("methodName").asText(),
                            step.path("fileName").textValue(),
                            step.path("lineNumber").asInt())));
            setStackTrace(steps.toArray(StackTraceElement[]::new));
            thrown.path("suppressed").forEach(other -> addSuppressed(new Thrown(other)));
        }

        static @Nullable Thrown of(JsonNode thrown) {
            return thrown.isObject() ? new Thrown(thrown) : null;
        }
    }

    /** Logs an event, or a line that the JVM or a plugin has printed. Returns whether it was an event. */
    static boolean take(String child, String line) {
        Optional<JsonNode> event = Optional.of(line)
                .filter(text -> text.startsWith("{"))
                .flatMap(text -> Json.parse(text.getBytes(StandardCharsets.UTF_8)))
                .filter(json -> json.has("loggerName") && json.has("formattedMessage"));
        if (event.isPresent()) {
            log(event.get());
        } else if (!line.isBlank()) {
            LoggerFactory.getLogger(LOGGERS + "output").atInfo().log(child + ": " + line);
        }
        return event.isPresent();
    }

    private static void log(JsonNode event) {
        String level = event.path("level").asText();
        LoggingEventBuilder entry = LoggerFactory.getLogger(
                        LOGGERS + event.path("loggerName").asText())
                .atLevel(level.matches("ERROR|WARN") ? Level.valueOf(level) : Level.INFO)
                .addKeyValue("worker_thread", event.path("threadName").asText());
        for (JsonNode pairs : event.path("kvpList")) {
            for (var pair : pairs.properties()) {
                entry = entry.addKeyValue(pair.getKey(), pair.getValue().asText());
            }
        }
        entry.setCause(Thrown.of(event.path("throwable")))
                .log(event.path("formattedMessage").asText());
    }
}
