package io.ottla.protocol.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.api.TestBroker;
import org.junit.jupiter.api.Test;

class OffsetFetchHandlerTest {
    private final TestBroker node = TestBroker.start();

    @Test
    void believesOnlyACallerWithRightsThatItsElementsAreSmall() {
        assertThat(new OffsetFetchHandler(node.broker()).hasSmallElements(node.caller))
                .isTrue();

        node.with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");

        assertThat(new OffsetFetchHandler(node.broker()).hasSmallElements(node.caller))
                .isFalse();
    }
}
