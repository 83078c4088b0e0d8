package io.ottla.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.clients.ClusterClients;
import io.ottla.connect.state.ConfigRecords;
import io.ottla.connect.state.ConfigState;
import io.ottla.connect.state.Entry;
import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Target;
import io.ottla.connect.state.Unit;
import io.ottla.web.peer.NodeKey;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private static final String NAME = "files";
    private static final Unit CONNECTOR = Unit.of(NAME);
    private static final Unit TASK = new Unit(NAME, 0);
    private static final Map<String, String> PUBLIC = Map.of("file", "public.txt");
    private static final Map<String, String> PRIVATE = Map.of("file", "private.txt");

    private final Set<String> users = new HashSet<>(Set.of("alice", "bob"));
    private final ConfigState topic = new ConfigState();
    private NodeKey key = NodeKey.random();
    private final ConfigSignatures signatures = new ConfigSignatures(
            new ConnectorOwners(
                    new ConnectSettings(ConnectSettingGroup.GROUP.read(Map.of()), Map.of(), Path.of("")),
                    ClusterClients.anonymous(""),
                    () -> key,
                    Optional.empty()),
            () -> key,
            users::contains);
    private Admission admission;
    private long offset;

    @BeforeEach
    void startNode() {
        admission = new Admission(signatures);
        admission.checkSignatures();
    }

    @Test
    void whatAClientWritesToTheTopicDoesNotRun() {
        write(ConfigRecords.create(NAME, PRIVATE, Target.STARTED));
        write(ConfigRecords.tasks(stored(), stored().version(), List.of(PRIVATE), "not a signature"));

        assertThat(refused()).containsOnlyKeys(CONNECTOR, TASK);
        assertThatThrownBy(() -> admission.require(NAME, stored().config())).hasMessageContaining("edit NAME --own");
        assertThat(new Admission(signatures).refusals(topic.connectors()))
                .as("below level 6")
                .isEmpty();
    }

    @Test
    void aSignatureCoversEverySettingAndTheName() {
        submit("User:alice");
        Map<String, String> signed = stored().config();
        assertThat(refused()).isEmpty();

        for (String setting : signed.keySet()) {
            Map<String, String> without = new HashMap<>(signed);
            without.remove(setting);
            write(ConfigRecords.update(NAME, without));
            assertThat(refused()).as("without %s", setting).containsKey(CONNECTOR);
        }
        write(ConfigRecords.create("copy", signed, Target.STARTED));
        assertThat(refused()).containsKey(Unit.of("copy"));
    }

    @Test
    void tasksThatAClientHasWrittenWaitForTheirConnectorsOwn() {
        submit("User:alice");
        String ofOtherTasks = stored().tasks().signature();

        write(ConfigRecords.tasks(stored(), stored().version(), List.of(PRIVATE), ofOtherTasks));
        assertThat(refused()).containsOnlyKeys(TASK);

        write(signatures.generated(stored(), stored().version(), List.of(PUBLIC)));
        assertThat(refused()).isEmpty();
    }

    @Test
    void aTakeOverSignsOnceAndKeepsTheTasks() {
        write(ConfigRecords.create(NAME, PUBLIC, Target.PAUSED));
        write(ConfigRecords.tasks(stored(), stored().version(), List.of(PUBLIC), ""));

        write(signatures.signedAgain(stored(), true));

        assertThat(refused()).isEmpty();
        assertThat(stored().tasks().configs()).containsExactly(PUBLIC);
        assertThat(signatures.signedAgain(stored(), true)).isEmpty();
        assertThat(signatures.generated(stored(), stored().version(), List.of(PUBLIC)))
                .isEmpty();
    }

    @Test
    void aNewSecretSignsOnlyWhatTheOldOneHadSigned() {
        submit("User:alice");
        write(ConfigRecords.create("forged", PRIVATE, Target.STARTED));
        NodeKey next = NodeKey.random();
        key = next.alsoAccepting(List.of(key));

        topic.connectors().forEach(connector -> write(signatures.signedAgain(connector, false)));
        key = next;
        startNode();

        assertThat(refused()).containsOnlyKeys(Unit.of("forged"));
    }

    @Test
    void aDeletedUsersConnectorWaitsForAnotherUser() {
        submit("User:alice");

        users.remove("alice");
        assertThat(refused())
                .containsOnlyKeys(CONNECTOR, TASK)
                .extractingByKey(TASK)
                .asString()
                .contains("'alice' was deleted");

        submit("User:bob");
        assertThat(refused()).isEmpty();
    }

    @Test
    void aUserFromATokenOrACertificateDoesNotCountAsDeleted() {
        submit("User:CN=orders");

        assertThat(refused()).isEmpty();
    }

    private void submit(String principal) {
        write(ConfigRecords.update(NAME, signatures.submitted(principal, NAME, PUBLIC)));
        write(signatures.generated(stored(), stored().version(), List.of(PUBLIC)));
    }

    private void write(List<Entry> entries) {
        entries.forEach(entry -> topic.apply(offset++, entry));
    }

    private StoredConnector stored() {
        return topic.connector(NAME).orElseThrow();
    }

    private Map<Unit, String> refused() {
        return admission.refusals(topic.connectors());
    }
}
