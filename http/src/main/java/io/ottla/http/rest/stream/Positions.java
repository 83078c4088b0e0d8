package io.ottla.http.rest.stream;

import io.ottla.web.endpoint.HttpError;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * How far a client has got, as the id of an event: {@code 0:15,1:20} says that offset 15 of partition 0 and offset 20 of
 * partition 1 are to come next. A client that resumes sends back what it got last.
 */
public final class Positions implements EventIds {
    private static final int MAX_PARTITIONS = 10_000;

    private final SortedMap<Integer, Long> next;

    private Positions(SortedMap<Integer, Long> next) {
        this.next = next;
    }

    /** These positions. */
    static Positions of(Map<Integer, Long> next) {
        return new Positions(new TreeMap<>(next));
    }

    /** Reads them from their text; refuses with 400 what is not one. */
    static Positions parse(String text) {
        SortedMap<Integer, Long> next = new TreeMap<>();
        for (String entry : text.split(",", MAX_PARTITIONS)) {
            int colon = entry.indexOf(':');
            try {
                next.put(
                        Integer.parseInt(entry.substring(0, Math.max(0, colon)).trim()),
                        Long.parseLong(entry.substring(colon + 1).trim()));
            } catch (NumberFormatException e) {
                throw HttpError.of(400, "Positions are written as 0:15,1:20 (partition:offset)");
            }
        }
        return new Positions(next);
    }

    @Override
    public String after(ConsumerRecord<?, ?> record) {
        next.put(record.partition(), record.offset() + 1);
        return toString();
    }

    @Override
    public Optional<String> first() {
        return Optional.of(toString());
    }

    Map<Integer, Long> next() {
        return next;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        next.forEach((partition, offset) -> text.append(text.isEmpty() ? "" : ",")
                .append(partition)
                .append(':')
                .append(offset));
        return text.toString();
    }

    @Override
    public int partitions() {
        return next.size();
    }
}
