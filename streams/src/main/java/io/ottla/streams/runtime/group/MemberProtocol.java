package io.ottla.streams.runtime.group;

import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;

/** How a thread gets its tasks from the group. */
interface MemberProtocol {
    /** Creates the thread's main consumer. */
    Consumer<byte[], byte[]> connect(Map<String, Object> settings);

    void subscribe();

    /** Throws if the group has refused the member or asked it to stop. */
    void afterPoll();

    /** Makes the next subscription ask all members to stop. */
    void requestShutdown();
}
