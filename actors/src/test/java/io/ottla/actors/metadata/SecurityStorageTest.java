package io.ottla.actors.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.AclPattern;
import io.ottla.actors.metadata.security.QuotaEntity;
import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.Token;
import io.ottla.actors.remote.Cbor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

class SecurityStorageTest {
    private static final Acl ACL = new Acl(
            new AclPattern(ResourceType.TOPIC, "orders", PatternType.PREFIXED),
            "User:alice",
            "*",
            AclOperation.READ,
            AclPermissionType.DENY);
    private static final QuotaEntity ENTITY =
            new QuotaEntity(Map.of("user", Optional.empty(), "client-id", Optional.of("app")));
    private static final ScramKeys KEYS = ScramKeys.ofPassword(ScramMechanism.SCRAM_SHA_256, "secret");
    private static final ScramKeys WITH_OLD =
            new ScramKeys(KEYS.salt(), "bmV3", "bmV3", 4096, Optional.empty()).keeping(KEYS, 0, 7);
    private static final List<SecurityEvent> EVENTS = List.of(
            new SecurityEvent.AclDeleted(ACL),
            new SecurityEvent.AclCreated(ACL),
            new SecurityEvent.FirstUserNamed("alice"),
            new SecurityEvent.CredentialChanged("alice", ScramMechanism.SCRAM_SHA_256, Optional.of(KEYS)),
            new SecurityEvent.CredentialChanged("bob", ScramMechanism.SCRAM_SHA_256, Optional.of(WITH_OLD)),
            new SecurityEvent.TokenChanged(
                    "id", Optional.of(new Token("id", "User:a", "User:b", List.of("User:c"), 1, 2, 9))),
            new SecurityEvent.TokenRenewed("id", 5),
            new SecurityEvent.QuotaChanged(ENTITY, "request_percentage", Optional.of(12.34)),
            new SecurityEvent.QuotaChanged(ENTITY, "producer_byte_rate", Optional.empty()));

    @Test
    void everyEventSurvivesTheJournalAndASnapshot() {
        MetadataEventSerializer serializer = new MetadataEventSerializer();
        MetadataImage image = MetadataReplay.replay(MetadataImage.EMPTY, new MetadataEvent.ClusterLevelRaised(5));
        for (SecurityEvent change : EVENTS) {
            MetadataEvent event = new MetadataEvent.SecurityChanged(change);
            assertThat(serializer.fromBinary(serializer.toBinary(event))).isEqualTo(event);
            image = MetadataReplay.replay(image, event);
        }

        assertThat(MetadataImageCodec.decode(MetadataImageCodec.encode(image)).security())
                .isEqualTo(image.security());
        assertThat(EVENTS.stream().map(Object::getClass).distinct().count())
                .isEqualTo(SecurityEvent.class.getPermittedSubclasses().length);
    }

    @Test
    void keysWithoutAnOldPasswordHaveOnlyTheFieldsOfEarlierReleases() {
        assertThat(Cbor.mapper().valueToTree(KEYS).fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("salt", "storedKey", "serverKey", "iterations");
    }

    @Test
    void keysAreNotPrinted() {
        assertThat(EVENTS + " " + WITH_OLD.old()).doesNotContain(KEYS.storedKey(), KEYS.serverKey());
    }
}
