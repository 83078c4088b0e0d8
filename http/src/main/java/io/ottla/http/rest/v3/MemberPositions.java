package io.ottla.http.rest.v3;

import io.ottla.http.rest.member.state.ClientProgress;
import io.ottla.http.rest.member.state.LastEvent;
import io.ottla.http.rest.stream.EventIds;
import io.ottla.web.endpoint.Call;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * The event ids of a member's stream: {@code orders:0:15,orders:1:20,orders@ID} names the next offset of each partition so far, and the
 * id of each topic.
 */
final class MemberPositions implements EventIds {
    private static final Pattern OFFSET = Pattern.compile("([^:]+):(\\d{1,9}):(\\d{1,18})");
    private static final Pattern TOPIC_ID = Pattern.compile("([^@]+)@([\\w-]+)");

    private final Map<String, Long> next = new TreeMap<>();
    private final Map<String, String> topicIds = new TreeMap<>();
    private final Function<String, Optional<String>> idOfTopic;
    private final boolean resumes;

    MemberPositions(Call call, Function<String, Optional<String>> idOfTopic) {
        this.idOfTopic = idOfTopic;
        resumes = EventIds.last(call).isPresent();
    }

    /** A browser that has got no record then says so when it comes back. */
    @Override
    public Optional<String> first() {
        return resumes ? Optional.empty() : Optional.of(ClientProgress.NO_TOKEN);
    }

    @Override
    public String after(ConsumerRecord<?, ?> record) {
        idOfTopic.apply(record.topic()).ifPresent(id -> {
            if (!id.equals(topicIds.put(record.topic(), id))) {
                next.keySet().removeIf(partition -> partition.startsWith(record.topic() + ":"));
            }
        });
        next.put(record.topic() + ":" + record.partition(), record.offset() + 1);
        return Stream.concat(
                        next.entrySet().stream().map(entry -> entry.getKey() + ":" + entry.getValue()),
                        topicIds.entrySet().stream().map(entry -> entry.getKey() + "@" + entry.getValue()))
                .collect(Collectors.joining(","));
    }

    /** The call's last event id, if it has one. Entries of another form confirm nothing. */
    static Optional<LastEvent> receivedBy(Call call) {
        return EventIds.last(call).map(MemberPositions::parse);
    }

    private static LastEvent parse(String id) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<String, String> ids = new HashMap<>();
        for (String text : id.split(",", -1)) {
            Matcher offset = OFFSET.matcher(text);
            Matcher topic = TOPIC_ID.matcher(text);
            if (offset.matches()) {
                offsets.put(
                        new TopicPartition(offset.group(1), Integer.parseInt(offset.group(2))),
                        Long.parseLong(offset.group(3)));
            } else if (topic.matches()) {
                ids.put(topic.group(1), topic.group(2));
            }
        }
        return new LastEvent(offsets, ids);
    }
}
