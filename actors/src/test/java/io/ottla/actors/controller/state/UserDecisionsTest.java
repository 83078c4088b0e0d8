package io.ottla.actors.controller.state;

import static org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_256;
import static org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_512;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Authorizers;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.security.ScramKeys;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.Token;
import io.ottla.actors.metadata.security.UserRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;

class UserDecisionsTest {
    private static final ScramKeys FIRST = keys("first");
    private static final ScramKeys ROTATED = keys("second").keeping(FIRST, 0, 100);
    private static final String ACLS = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private final Map<String, String> settings = new HashMap<>(
            Map.of("listeners", "SASL_PLAINTEXT://:9092", "sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512"));
    private MetadataImage image = Clusters.atLevel(MetadataImage.EMPTY, 6);

    @Test
    void theLastAdministratorKeepsOneCredential() {
        settings.put("super.users", "User:root;User:absent");
        add("admin", "root", "alice");
        alter(new SecurityEvent.FirstUserNamed("admin"));

        assertThat(delete("admin")).isEqualTo(Errors.NONE);
        assertThat(delete("root")).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(alter(remove("root", SCRAM_SHA_256))).isEqualTo(Errors.NONE);
        assertThat(alter(remove("root", SCRAM_SHA_512))).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(alter(remove("root", SCRAM_SHA_512), set("root", SCRAM_SHA_256, FIRST)))
                .isEqualTo(Errors.NONE);
        assertThat(delete("alice")).isEqualTo(Errors.NONE);
    }

    @Test
    void aCredentialThatNoListenerTakesIsNoWayIn() {
        settings.putAll(Map.of("super.users", "User:root", "sasl.enabled.mechanisms", "SCRAM-SHA-256"));
        add("root");

        assertThat(alter(remove("root", SCRAM_SHA_256))).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(alter(remove("root", SCRAM_SHA_512))).isEqualTo(Errors.NONE);
    }

    @Test
    void theFirstUserIsAnAdministratorOnlyWithoutAcls() {
        add("admin");
        alter(new SecurityEvent.FirstUserNamed("admin"));
        assertThat(delete("admin")).isEqualTo(Errors.POLICY_VIOLATION);

        settings.put("authorizer.class.name", ACLS);
        assertThat(delete("admin")).isEqualTo(Errors.NONE);
    }

    @Test
    void withoutAclsOnlyAdministratorsChangeOthers() {
        add("admin", "alice");
        assertThat(mayChange("alice", "admin")).as("without an administrator").isTrue();

        alter(new SecurityEvent.FirstUserNamed("admin"));
        settings.put("super.users", "User:CN=ops");
        assertThat(mayChange("alice", "admin")).isFalse();
        assertThat(mayChange("ANONYMOUS", "admin")).isFalse();
        assertThat(mayChange("of-an-issuer", "of-an-issuer")).isFalse();
        assertThat(mayChange("alice", "alice")).isTrue();
        assertThat(mayChange("admin", "alice")).isTrue();
        assertThat(mayChange("CN=ops", "alice")).isTrue();
        assertThat(rules().whyNotChange(image.security(), new KafkaPrincipal("User", "admin", true), "admin"))
                .as("with a delegation token")
                .isPresent();

        settings.put("authorizer.class.name", ACLS);
        assertThat(mayChange("alice", "admin")).as("the ACLs decide").isTrue();
    }

    @Test
    void aClusterThatIsBeingSecuredGetsItsUsersWithoutALogin() {
        settings.put("super.users", "User:admin");
        assertThat(mayChange("ANONYMOUS", "admin")).isTrue();

        add("admin");
        settings.put("listeners", "PLAINTEXT://:9092");
        assertThat(mayChange("ANONYMOUS", "alice")).isTrue();
    }

    @Test
    void tokensEndWithTheLastCredentialOfTheirOwnerUnlessTheSettingKeepsThem() {
        add("alice", "bob");
        alter(token("alice"), token("bob"));

        alter(remove("alice", SCRAM_SHA_256));
        assertThat(image.security().tokens()).containsOnlyKeys("alice", "bob");
        alter(remove("alice", SCRAM_SHA_512));
        assertThat(image.security().tokens()).containsOnlyKeys("bob");

        settings.put("ottla.sasl.disconnect.removed.users", "false");
        assertThat(delete("bob")).isEqualTo(Errors.NONE);
        assertThat(image.security().tokens()).containsOnlyKeys("bob");
    }

    @Test
    void aChangeOfOneMechanismEndsTheOldPasswordOfBoth() {
        add("alice");
        alter(set("alice", SCRAM_SHA_256, ROTATED), set("alice", SCRAM_SHA_512, ROTATED));
        assertThat(image.security().users().get("alice").values()).containsOnly(ROTATED);

        alter(set("alice", SCRAM_SHA_512, keys("third")));

        assertThat(image.security().credential("alice", SCRAM_SHA_256)).contains(keys("second"));
    }

    @Test
    void theSamePasswordAgainOnlyMovesTheEndOfAnOldOneThatStillHolds() {
        assertThat(keys("second").keeping(ROTATED, 99, 200))
                .isEqualTo(keys("second").keeping(FIRST, 0, 200));
        assertThat(keys("second").keeping(ROTATED, 100, 200)).isEqualTo(keys("second"));
    }

    @Test
    void anOldPasswordNeedsItsLevelAndTheStoredSalt() {
        alter(set("alice", SCRAM_SHA_256, ScramKeys.ofPassword(SCRAM_SHA_256, "another salt")));
        assertThat(alter(set("alice", SCRAM_SHA_256, ROTATED))).isEqualTo(Errors.UNACCEPTABLE_CREDENTIAL);

        image = Clusters.atLevel(MetadataImage.EMPTY, 5);
        add("alice");
        assertThat(alter(set("alice", SCRAM_SHA_256, ROTATED))).isEqualTo(Errors.UNSUPPORTED_VERSION);
    }

    @Test
    void aRestoreBringsAnOldPasswordBackFromItsLevelOn() {
        assertThat(restoredAt(6)).contains(ROTATED);
        assertThat(restoredAt(5)).contains(keys("second"));
    }

    private static Optional<ScramKeys> restoredAt(int level) {
        MetadataImage empty = Clusters.atLevel(MetadataImage.EMPTY, level);
        TierChange user = new TierChange.RestoreUser("alice", "SCRAM-SHA-256", ROTATED);
        return MetadataReplay.replay(empty, BackupDecisions.events(empty, 1, user))
                .security()
                .credential("alice", SCRAM_SHA_256);
    }

    private static ScramKeys keys(String key) {
        return new ScramKeys("salt", key, key, 4096, Optional.empty());
    }

    private static SecurityEvent set(String user, ScramMechanism mechanism, ScramKeys keys) {
        return new SecurityEvent.CredentialChanged(user, mechanism, Optional.of(keys));
    }

    private static SecurityEvent remove(String user, ScramMechanism mechanism) {
        return new SecurityEvent.CredentialChanged(user, mechanism, Optional.empty());
    }

    private static SecurityEvent token(String user) {
        return new SecurityEvent.TokenChanged(
                user, Optional.of(new Token(user, "User:" + user, "User:" + user, List.of(), 0, 1, 2)));
    }

    private void add(String... users) {
        for (String user : users) {
            alter(set(user, SCRAM_SHA_256, FIRST), set(user, SCRAM_SHA_512, FIRST));
        }
    }

    private Errors delete(String user) {
        return alter(remove(user, SCRAM_SHA_256), remove(user, SCRAM_SHA_512));
    }

    private boolean mayChange(String caller, String user) {
        return rules().whyNotChange(image.security(), new KafkaPrincipal("User", caller), user)
                .isEmpty();
    }

    private UserRules rules() {
        return Authorizers.userRules(BrokerSettings.of(settings));
    }

    private Errors alter(SecurityEvent... change) {
        Decision<Controller.SecurityResult> decision =
                new SecurityDecisions(new UserDecisions(rules())).alter(image, List.of(change));
        image = MetadataReplay.replay(image, decision.events());
        return decision.answer().error();
    }
}
