package io.ottla.protocol.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.api.TestBroker;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

class CredentialAlterationsTest {
    private final TestBroker node = TestBroker.start();

    @Test
    void storesASaltUpToTheLimit() throws Exception {
        node.publish(new MetadataEvent.ClusterLevelRaised(5));
        Sizes.ofLimit("api.security.CredentialAlterations", "MAX_SALT_BYTES", (bytes, within) -> {
            var before = node.image().security();
            var request = new AlterUserScramCredentialsRequestData();
            request.upsertions()
                    .add(new ScramCredentialUpsertion()
                            .setName("alice")
                            .setMechanism(ScramMechanism.SCRAM_SHA_256.type())
                            .setIterations(4096)
                            .setSalt(new byte[bytes])
                            .setSaltedPassword(new byte[32]));

            var result = node.ask(new AlterUserScramCredentialsHandler(node.broker()), 0, request)
                    .results()
                    .get(0);

            assertThat(Errors.forCode(result.errorCode()))
                    .as("%d bytes", bytes)
                    .isEqualTo(within ? Errors.NONE : Errors.UNACCEPTABLE_CREDENTIAL);
            assertThat(node.image().security().equals(before)).as("unchanged").isEqualTo(!within);
        });
    }
}
