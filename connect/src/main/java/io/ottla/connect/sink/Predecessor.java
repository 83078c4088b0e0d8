package io.ottla.connect.sink;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.task.TaskScope;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** In the consumer protocol (KIP-848) a static member does not fence its predecessor. It is refused until that has left. */
final class Predecessor {
    private static final Logger log = LoggerFactory.getLogger(Predecessor.class);
    private static final int TIMEOUT_MS = 5_000;

    private Predecessor() {}

    /** Removes the member with the instance id in these consumer settings, if they choose that protocol. */
    static void remove(TaskScope scope, Map<String, String> settings) {
        if (!settings.getOrDefault("group.protocol", "").strip().equalsIgnoreCase("consumer")) {
            return;
        }
        var member = new RemoveMembersFromConsumerGroupOptions(
                List.of(new MemberToRemove(settings.get("group.instance.id"))));
        member.timeoutMs(TIMEOUT_MS);
        // The consumer's address and login, which may differ from those of the connector's admin client.
        try (Admin admin = scope.connector().environment().clients().admin(settings)) {
            BrokerCalls.await(
                    admin.removeMembersFromConsumerGroup(settings.get("group.id"), member)
                            .all(),
                    "remove the former member");
        } catch (ConnectException e) {
            // Usually there is none. Otherwise the consumer is refused, and the next run tries again.
            log.debug("task {}: {}", scope.spec(), e.getMessage());
        }
    }
}
