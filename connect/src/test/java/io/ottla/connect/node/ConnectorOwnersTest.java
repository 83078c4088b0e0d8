package io.ottla.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.clients.ClusterClients;
import io.ottla.connect.definition.OwnerLogin;
import io.ottla.connect.state.ConfigRecords;
import io.ottla.connect.state.ConfigState;
import io.ottla.connect.state.Entry;
import io.ottla.connect.state.StoredConnector;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Rights;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.WorkerPasswords;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectorOwnersTest {
    private static final String JAAS = "sasl.jaas.config";
    private static final Map<String, String> CONFIG = Map.of("topics", "orders");
    private static final Map<String, String> WORKER = Map.of(JAAS, "connect-user", "ssl.truststore.type", "JKS");

    private NodeKey key = NodeKey.random();
    private final ConnectorOwners owners = node("one", Map.of());
    private final Map<String, String> stored = owners.ownedBy(caller("alice"), Optional.empty(), "sink", CONFIG);

    private static final class WithAcls implements Rights.Authority {
        @Override
        public boolean allows(Rights caller, AclOperation operation, AclResource resource, boolean audited) {
            return true;
        }

        @Override
        public boolean enforcesAcls() {
            return true;
        }
    }

    @Test
    void anotherNodeLogsInAsTheOwnerInTheConfigTopic() {
        ConfigState topic = new ConfigState();
        ConfigRecords.update("sink", stored).forEach(entry -> topic.apply(0, entry));
        Map<String, String> sent = node("two", Map.of())
                .withLogin("sink", topic.connector("sink").orElseThrow().config());
        OwnerLogin login = OwnerLogin.of(sent);

        Map<String, String> client = login.client(WORKER, Map.of("acks", "1"));
        assertThat(client).isEqualTo(Map.of("bootstrap.servers", "two", JAAS, "User:alice", "acks", "1"));
        assertThat(login.isUsedBy(client)).isTrue();
        String password =
                login.registry().getOrDefault("basic.auth.user.info", "").split(":", 2)[1];
        assertThat(WorkerPasswords.principal(password)).contains("User:alice");
        assertThat(WorkerPasswords.principal(stored.getOrDefault(OwnerLogin.OWNER, "")))
                .isEmpty();
        assertThat(OwnerLogin.strip(sent)).isEqualTo(CONFIG);
    }

    @Test
    void theLastCallerOwnsTheConnectorWhateverTheSettingsSay() {
        Map<String, String> changed = owners.ownedBy(caller("bob"), Optional.empty(), "sink", stored);
        assertThat(login("sink", changed).kafka()).containsEntry(JAAS, "User:bob");
        assertThat(login("sink", Map.of("ottla.owner.kafka." + JAAS, "x")).kafka())
                .isEmpty();
    }

    @Test
    void anAdministratorNamesAnOwnerWhoNeedsNoRightOnTheCluster() {
        Optional<String> shop = Optional.of("User:shop");

        assertThat(login("sink", owners.ownedBy(caller("admin"), shop, "sink", CONFIG))
                        .kafka())
                .containsEntry(JAAS, "User:shop");
        assertThatThrownBy(() -> owners.ownedBy(Rights.ALL, shop, "sink", CONFIG))
                .hasMessageContaining("only with ACLs");
    }

    @Test
    void aSignatureFitsNoOtherConnectorOrSettings() {
        Map<String, String> edited = new HashMap<>(stored);
        edited.put("topics", "salaries");
        assertThatThrownBy(() -> login("sink", edited)).hasMessageContaining("submit it again");
        assertThatThrownBy(() -> login("copy", stored)).hasMessageContaining("submit it again");
        assertThatThrownBy(() -> login("sink", Map.of(OwnerLogin.OWNER, "User:admin")))
                .hasMessageContaining("submit it again");
    }

    @Test
    void aSignatureOfAReplacedClusterKeyNamesThatCause() {
        key = NodeKey.random();
        assertThatThrownBy(() -> login("sink", stored))
                .hasMessageContainingAll("cluster certificates", "submit it again");
    }

    @Test
    void aConnectorAndItsTasksKeepTheirOwnerWhenTheyAreSignedAgain() {
        ConfigState topic = new ConfigState();
        ConfigRecords.update("sink", stored).forEach(entry -> topic.apply(0, entry));
        List<Map<String, String>> tasks = List.of(Map.of("task", "0"), Map.of("task", "1"));
        ConfigRecords.tasks(topic.connector("sink").orElseThrow(), 0, tasks, "")
                .forEach(entry -> topic.apply(1, entry));
        NodeKey next = NodeKey.random();
        key = next.alsoAccepting(List.of(key));

        Map<String, String> signed = owners.signedAgain("sink", stored).orElseThrow();
        signAgain(topic);
        assertThat(owners.signedAgain("sink", signed)).isEmpty();
        assertThat(owners.signedAgain("copy", stored)).as("a forged owner").isEmpty();
        key = next;

        StoredConnector connector = topic.connector("sink").orElseThrow();
        assertThat(login("sink", connector.config()).kafka()).containsEntry(JAAS, "User:alice");
        assertThat(login("sink", connector.tasks().connectorConfig()).kafka()).containsEntry(JAAS, "User:alice");
        assertThat(connector.tasks().configs()).isEqualTo(tasks);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tasksOfAnOlderConfigurationKeepTheirOwnOwner(boolean changedUnderTheNewKey) {
        ConfigState topic = new ConfigState();
        ConfigRecords.update("sink", stored).forEach(entry -> topic.apply(0, entry));
        ConfigRecords.tasks(topic.connector("sink").orElseThrow(), 0, List.of(Map.of("task", "0")), "")
                .forEach(entry -> topic.apply(1, entry));
        NodeKey next = NodeKey.random();
        NodeKey both = next.alsoAccepting(List.of(key));
        key = changedUnderTheNewKey ? both : key;
        ConfigRecords.update(
                        "sink", owners.ownedBy(caller("bob"), Optional.empty(), "sink", Map.of("topics", "refunds")))
                .forEach(entry -> topic.apply(2, entry));

        key = both;
        signAgain(topic);
        assertThat(signAgain(topic)).isEmpty();
        key = next;

        StoredConnector connector = topic.connector("sink").orElseThrow();
        assertThat(connector.config()).containsEntry("topics", "refunds");
        assertThat(login("sink", connector.config()).kafka()).containsEntry(JAAS, "User:bob");
        assertThat(connector.tasks().connectorConfig()).containsEntry("topics", "orders");
        assertThat(login("sink", connector.tasks().connectorConfig()).kafka()).containsEntry(JAAS, "User:alice");
    }

    @Test
    void aClientThatOverridesItsConnectionGetsNoCredentials() {
        assertThat(login("sink", stored).client(WORKER, Map.of("bootstrap.servers", "other")))
                .isEqualTo(Map.of("bootstrap.servers", "other", "ssl.truststore.type", "JKS"));
    }

    @Test
    void connectorsHaveNoOwnerWithoutAclsOrOnAnotherCluster() {
        assertThat(owners.ownedBy(Rights.ALL, Optional.empty(), "sink", CONFIG)).isEqualTo(CONFIG);
        assertThat(login("sink", CONFIG).client(WORKER, Map.of())).isEqualTo(WORKER);
        ConnectorOwners external = node("one", Map.of("ottla.connect.bootstrap.servers", "other:1"));
        assertThat(external.ownedBy(caller("alice"), Optional.empty(), "sink", CONFIG))
                .isEqualTo(CONFIG);
        assertThat(external.withLogin("sink", stored)).isEqualTo(CONFIG);
    }

    private List<Entry> signAgain(ConfigState topic) {
        List<Entry> entries = new ConfigSignatures(owners, () -> key, user -> false)
                .signedAgain(topic.connector("sink").orElseThrow(), false);
        entries.forEach(entry -> topic.apply(3, entry));
        return entries;
    }

    private OwnerLogin login(String name, Map<String, String> config) {
        return OwnerLogin.of(owners.withLogin(name, config));
    }

    @Test
    void aRestoredClusterKnowsTheOwnerOnlyWithTheKeyOfTheBackup() {
        NodeKey ofBackup = NodeKey.random();
        ConnectorOwners backedUp = node("node:9092", Map.of(), Optional.of(ofBackup));
        assertThat(backedUp.lacksProofForBackup("sink", stored)).isTrue();
        Map<String, String> saved = backedUp.signedAgain("sink", stored).orElseThrow();
        assertThat(backedUp.lacksProofForBackup("sink", saved)).isFalse();
        key = NodeKey.random();

        assertThat(node("node:9092", Map.of(), Optional.of(ofBackup)).ownerOf("sink", saved))
                .contains("User:alice");
        assertThat(node("node:9092", Map.of(), Optional.of(ofBackup)).ownerOf("other", saved))
                .isEmpty();
        assertThat(node("node:9092", Map.of(), Optional.of(NodeKey.random())).ownerOf("sink", saved))
                .isEmpty();
        assertThat(node("node:9092", Map.of()).ownerOf("sink", saved)).isEmpty();
    }

    private ConnectorOwners node(String address, Map<String, String> given) {
        return node(address, given, Optional.empty());
    }

    private ConnectorOwners node(String address, Map<String, String> given, Optional<NodeKey> backupKey) {
        ClusterClients clients =
                new ClusterClients(address, Map.of(JAAS, "node"), Optional.of(principal -> Map.of(JAAS, principal)));
        ConnectSettings settings = new ConnectSettings(
                ConnectSettingGroup.GROUP.read(given), Map.of(), clients.connection(), Map.of(), Path.of(""));
        return new ConnectorOwners(settings, clients, () -> key, backupKey);
    }

    private static Rights caller(String name) {
        return new Rights(new WithAcls(), "User:" + name, InetAddress.getLoopbackAddress(), "");
    }
}
