package io.ottla.actors.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TierSettingsTest {
    private static final String STORE = "remote.log.storage.system.enable=true ottla.tier.url=file:///tier";
    private static final String ON = "remote.storage.enable=true";

    private static Map<String, String> settings(String text) {
        return Stream.of(text.split(" "))
                .filter(one -> !one.isEmpty())
                .map(one -> one.split("=", 2))
                .collect(Collectors.toMap(one -> one[0], one -> one[1]));
    }

    private static Optional<String> fault(String before, String after, String broker) {
        return TierSettings.findFault(settings(before), settings(after), BrokerSettings.of(settings(broker)));
    }

    @Test
    void aTopicNeedsBothSettingsOfTheBroker() {
        assertThat(fault("", ON, ""))
                .get()
                .asString()
                .startsWith("Tiered Storage functionality is disabled in the broker.");
        assertThat(fault("", ON, "remote.log.storage.system.enable=true"))
                .get()
                .asString()
                .contains("set ottla.tier.url");
        assertThat(fault("", ON, STORE)).isEmpty();
    }

    @Test
    void aBrokerThatHasLostItsSettingsStillChangesATieredTopic() {
        assertThat(fault(ON, ON + " retention.ms=5", "")).isEmpty();
    }

    @Test
    void compactionByTheBrokersDefaultIsRefusedToo() {
        assertThat(fault("", ON, STORE + " log.cleanup.policy=compact"))
                .get()
                .asString()
                .contains("compacted");
    }

    @Test
    void switchingOffNeedsConsentToTheDeletion() {
        assertThat(fault(ON, "", STORE)).get().asString().contains("remote.log.delete.on.disable=true");
        assertThat(fault(ON, "remote.log.delete.on.disable=true", STORE)).isEmpty();
    }
}
