package io.ottla.actors.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** What Apache Kafka 4.4.0 itself says, recorded from its jars and from a running broker. */
public final class KafkaTables {
    /** Ottla's defaults where Kafka's lose data (safety rule S5). */
    public static final Map<String, String> SAFER_DEFAULTS = Map.of(
            "log.flush.interval.messages", "1",
            "flush.messages", "1",
            "default.replication.factor", "3",
            "min.insync.replicas", "2",
            "share.auto.offset.reset", "earliest",
            "share.isolation.level", "read_committed");

    private KafkaTables() {}

    /** The rows of a recorded table, without its heading. */
    public static List<String[]> rows(String resource) {
        return lines(resource).stream().map(line -> line.split("\t", -1)).toList();
    }

    /** The lines of a recorded table, without its heading. */
    public static List<String> lines(String resource) {
        try (InputStream stream = KafkaTables.class.getResourceAsStream(resource)) {
            String text = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            return text.lines().skip(1).toList();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
