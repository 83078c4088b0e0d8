package io.ottla.protocol.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Caller;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.protocol.api.TestBroker;
import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class FollowerAccessTest {
    private final TestBroker node = TestBroker.start();

    @Test
    void nodeFetchesOnlyAsItself() {
        Caller second = new Caller(
                new KafkaPrincipal(Caller.NODE_TYPE, "2"), InetAddress.getLoopbackAddress(), Endpoints.INTERNAL);

        assertThat(FollowerAccess.allows(node.broker(), second, 2)).isTrue();
        assertThat(FollowerAccess.allows(node.broker(), second, 3)).isFalse();
    }

    @Test
    void clientIsRefusedOnceLeaderAndFollowerAreSecured() {
        node.withSecuredBroker(1);
        assertThat(FollowerAccess.allows(node.broker(), node.caller, 2)).isTrue();

        node.withSecuredBroker(2);
        assertThat(FollowerAccess.allows(node.broker(), node.caller, 2)).isFalse();
    }
}
