package io.ottla.console.monitor;

import io.ottla.limits.clients.ClientKey;
import io.ottla.limits.clients.ClientLoad;
import io.ottla.limits.clients.ClientLoads;
import io.ottla.limits.clients.ClientPushes;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The clients of one node. Nodes exchange it as JSON.
 *
 * @param pushing the clients that have pushed metrics
 * @param pushes those of the chosen client id
 */
public record ClientSample(List<ClientLoad> loads, Set<ClientKey> pushing, List<ClientPushes.Push> pushes) {
    /** The query parameter with the chosen client id. */
    public static final String PARAMETER = "client_id";

    /** Samples this node. */
    public static ClientSample of(ClientLoads clients, String clientId) {
        List<ClientPushes.Push> all = clients.pushed().all();
        return new ClientSample(
                clients.all(),
                all.stream().map(ClientPushes.Push::key).collect(Collectors.toSet()),
                all.stream()
                        .filter(push -> push.key().clientId().equals(clientId))
                        .toList());
    }
}
