package io.ottla.protocol.net;

import io.ottla.actors.access.Caller;
import io.ottla.limits.clients.ClientKey;
import io.ottla.limits.clients.ClientLoads;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.RequestContext;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a connection knows of its client. Lives on the connection's event loop, but for {@link #throttled}. */
final class ConnectedClient implements ClientConnection.Client {
    private static final int MAX_GROUPS = 100;

    private final ClientLoads loads;
    private final Set<String> committedTo = new HashSet<>(0);
    private String softwareName = "";
    private String softwareVersion = "";
    private String clientId = "";
    private @Nullable Caller caller;
    private volatile ClientLoads.@Nullable Meter meter;

    ConnectedClient(ClientLoads loads) {
        this.loads = loads;
    }

    /** The meter of the client that sends this request. */
    ClientLoads.Meter meter(RequestContext request) {
        ClientLoads.Meter known = meter;
        if (known == null
                || !request.caller().equals(caller)
                || !request.clientId().equals(clientId)) {
            caller = request.caller();
            clientId = request.clientId();
            known = loads.meter(
                    ClientKey.of(ClientKey.KAFKA, request.caller().principal().toString(), clientId),
                    request.caller().address().getHostAddress(),
                    (softwareName + " " + softwareVersion).strip());
            meter = known;
        }
        return known;
    }

    /** Any thread. */
    void throttled(long delayMs) {
        ClientLoads.Meter known = meter;
        if (known != null) {
            known.throttled(delayMs);
        }
    }

    @Override
    public void uses(String name, String version) {
        softwareName = ClientKey.shown(name);
        softwareVersion = ClientKey.shown(version);
        caller = null;
    }

    @Override
    public String softwareName() {
        return softwareName;
    }

    @Override
    public String softwareVersion() {
        return softwareVersion;
    }

    @Override
    public boolean commitsFirstTo(String group) {
        if (committedTo.size() >= MAX_GROUPS && !committedTo.contains(ClientKey.shown(group))) {
            committedTo.clear();
        }
        return committedTo.add(ClientKey.shown(group));
    }
}
