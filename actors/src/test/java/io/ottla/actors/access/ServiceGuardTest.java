package io.ottla.actors.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.Endpoints;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class ServiceGuardTest {
    private static final Resource OFFSETS = Resource.topic("_ottla-connect-offsets");

    private final Authorizer guard = new ServiceGuard(Authorizer.ALLOW_ALL, "", false);

    @Test
    void theWorkersTicketOpensOnlyTheOffsetsTopic() {
        Caller worker = new Caller(Caller.CONNECT_WORKER, InetAddress.getLoopbackAddress(), Endpoints.INTERNAL);
        assertThat(guard.allows(worker, Operation.WRITE, OFFSETS)).isTrue();
        assertThat(guard.allows(worker, Operation.DELETE, OFFSETS)).isFalse();
        assertThat(guard.allowsAudited(worker, Operation.READ, Resource.topic("_ottla-connect-configs"), "Fetch"))
                .isFalse();
        assertThat(guard.allows(worker, Operation.ALTER, Resource.CLUSTER)).isFalse();
    }
}
