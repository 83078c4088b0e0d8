package io.ottla.http.rest.v3;

import io.ottla.http.rest.member.MemberConsumer;
import io.ottla.http.rest.stream.EventIds;
import io.ottla.web.endpoint.Call;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** The event ids of a member's stream: {@code orders:0:15,orders:1:20} names the next offset of each partition so far. */
final class MemberPositions implements EventIds {
    private static final Pattern ENTRY = Pattern.compile("([^:]+):(\\d{1,9}):(\\d{1,18})");

    private final Map<String, Long> next = new TreeMap<>();

    private final boolean resumes;

    MemberPositions(Call call) {
        resumes = EventIds.last(call).isPresent();
    }

    /** A browser that has got no record then says so when it comes back. */
    @Override
    public Optional<String> first() {
        return resumes ? Optional.empty() : Optional.of(MemberConsumer.NO_TOKEN);
    }

    @Override
    public String after(ConsumerRecord<?, ?> record) {
        next.put(record.topic() + ":" + record.partition(), record.offset() + 1);
        return next.entrySet().stream()
                .map(entry -> entry.getKey() + ":" + entry.getValue())
                .collect(Collectors.joining(","));
    }

    /** The offsets in the call's last event id, if it has one. Entries of another form confirm nothing. */
    static Optional<Map<TopicPartition, Long>> receivedBy(Call call) {
        return EventIds.last(call).map(MemberPositions::offsets);
    }

    private static Map<TopicPartition, Long> offsets(String id) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (String text : id.split(",", -1)) {
            Matcher entry = ENTRY.matcher(text);
            if (entry.matches()) {
                offsets.put(
                        new TopicPartition(entry.group(1), Integer.parseInt(entry.group(2))),
                        Long.parseLong(entry.group(3)));
            }
        }
        return offsets;
    }
}
