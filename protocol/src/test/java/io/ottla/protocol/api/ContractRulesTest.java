package io.ottla.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataImage;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ContractRulesTest {
    @Test
    void aContractNeedsLevelFive() {
        assertThat(ContractRules.findFault(
                        MetadataImage.EMPTY, "t", Map.of("confluent.key.schema.validation", " TRUE")))
                .get()
                .asString()
                .contains("needs level 5");
        assertThat(ContractRules.findFault(
                        MetadataImage.EMPTY, "t", Map.of("ottla.schema.validation.json.subject", "s")))
                .isPresent();
    }

    @Test
    void aToolMayWriteBackTheDefaultsThatItHasRead() {
        assertThat(ContractRules.findFault(
                        MetadataImage.EMPTY, "t", Map.of("confluent.key.schema.validation", "false")))
                .isEmpty();
    }
}
