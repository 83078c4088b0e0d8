package io.ottla.http.rest.stream;

import io.ottla.web.endpoint.Call;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The ids of the server-sent events of one stream. */
public interface EventIds {
    /** The id of this record's event. Called once for each record, in order. */
    String after(ConsumerRecord<?, ?> record);

    /** The id with which a client resumes if it has got no record yet. Called before the first record. */
    default Optional<String> first() {
        return Optional.empty();
    }

    /** The id with which a call resumes, if it has one. */
    static Optional<String> last(Call call) {
        return call.header("Last-Event-ID")
                .filter(id -> !id.isBlank())
                .or(() -> call.query("last_event_id").filter(id -> !id.isBlank()));
    }
}
