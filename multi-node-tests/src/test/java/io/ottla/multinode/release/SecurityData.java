package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** A user with a password, ACLs and a quota. She may see the topics that start with "shop", except one. */
final class SecurityData {
    static final String PASSWORD = "only-for-this-test";

    private static final ClientQuotaEntity ALICE = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "alice"));
    private static final List<AclBinding> ACLS = List.of(
            acl("shop", PatternType.PREFIXED, AclPermissionType.ALLOW),
            acl("shop-secrets", PatternType.LITERAL, AclPermissionType.DENY));

    private SecurityData() {}

    /** Switches ACLs on. Anonymous callers may do everything. */
    static NodeSettings enable(NodeSettings settings) {
        return settings.with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS");
    }

    static void write(OttlaProcess node) {
        for (String topic : List.of("shop-orders", "shop-secrets")) {
            JavaClients.createTopic(node.bootstrap(), topic, 1, Map.of());
        }
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
            JavaClients.get(admin.alterUserScramCredentials(
                            List.of(new UserScramCredentialUpsertion("alice", credential, PASSWORD)))
                    .all());
            JavaClients.get(admin.createAcls(ACLS).all());
            var limit = new ClientQuotaAlteration.Op("producer_byte_rate", 1_048_576.0);
            JavaClients.get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(ALICE, List.of(limit))))
                    .all());
        }
    }

    /**
     * Checks that all three are stored and applied. It restarts the node with logins, which its HTTP port then asks for too.
     *
     * @return the address of the listener for logins
     */
    static String assertWhole(OttlaProcess node) {
        String sasl = FreePorts.addresses(1).get(0);
        node.restartWith(node.settings()
                .with("listeners", "PLAINTEXT://" + node.bootstrap() + ",SASL_PLAINTEXT://" + sasl)
                .with("sasl.enabled.mechanisms", "SCRAM-SHA-512"));
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            assertThat(JavaClients.get(admin.describeAcls(AclBindingFilter.ANY).values()))
                    .containsExactlyInAnyOrderElementsOf(ACLS);
            assertThat(JavaClients.get(
                            admin.describeClientQuotas(ClientQuotaFilter.all()).entities()))
                    .isEqualTo(Map.of(ALICE, Map.of("producer_byte_rate", 1_048_576.0)));
        }
        try (Admin alice = login(sasl, PASSWORD);
                Admin mistaken = login(sasl, "another")) {
            assertThat(JavaClients.get(alice.listTopics().names())).containsExactly("shop-orders");
            assertThatThrownBy(() -> JavaClients.get(mistaken.listTopics().names()))
                    .isInstanceOf(SaslAuthenticationException.class);
        }
        return sasl;
    }

    private static Admin login(String address, String password) {
        return Admin.create(Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=alice password=\"%s\";"
                        .formatted(password)));
    }

    private static AclBinding acl(String topic, PatternType pattern, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry("User:alice", "*", AclOperation.ALL, permission));
    }
}
