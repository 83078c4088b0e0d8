package io.ottla.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataImage;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContractRulesTest {
    @Test
    void anInternalTopicGetsNoContract() {
        assertThat(ContractRules.findFault(
                        MetadataImage.EMPTY, "_schemas", Map.of("confluent.key.schema.validation", " TRUE")))
                .isPresent();
        assertThat(ContractRules.findFault(
                        MetadataImage.EMPTY, "_schemas", Map.of("ottla.schema.validation.json.subject", "s")))
                .isPresent();
        assertThat(ContractRules.findFault(MetadataImage.EMPTY, "t", Map.of("confluent.key.schema.validation", "true")))
                .isEmpty();
    }

    @Test
    void aToolMayWriteBackTheDefaultsThatItHasRead() {
        assertThat(ContractRules.findFault(
                        MetadataImage.EMPTY, "_schemas", Map.of("confluent.key.schema.validation", "false")))
                .isEmpty();
    }
}
