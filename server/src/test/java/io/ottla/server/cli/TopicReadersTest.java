package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.access.Authorizer;
import io.ottla.actors.access.Authorizers;
import io.ottla.actors.access.Caller;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.AclPattern;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.admin.access.AclRules;
import io.ottla.admin.access.TopicReaders;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;

/** What {@code ottla acl readers} and the console say must be what a node's authorizer decides. */
class TopicReadersTest {
    private static final List<String> TOPICS = List.of("a", "ab", "abc", "b", "_schemas", "_ottla_link_offsets");
    private static final List<String> NAMES = List.of("a", "ab", "abc", "b", "_", "*", "subject:a");
    private static final List<String> PRINCIPALS =
            List.of("User:alice", "User:bob", "User:admin", "User:*", "Group:ops");
    private static final List<String> HOSTS = List.of("*", "*", "10.0.0.1", "10.0.0.2", "10.0.0.0/24");
    private static final List<String> ADDRESSES = List.of("10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.1.1");
    private static final List<AclOperation> OPERATIONS =
            List.of(AclOperation.READ, AclOperation.READ, AclOperation.ALL, AclOperation.WRITE, AclOperation.DESCRIBE);

    @Test
    void agreesWithTheAuthorizer() throws IOException {
        for (int seed = 0; seed < 400; seed++) {
            Random random = new Random(seed);
            boolean open = random.nextBoolean();
            List<Acl> acls = Stream.generate(() -> acl(random))
                    .limit(random.nextInt(12))
                    .distinct()
                    .toList();
            Authorizer authorizer = authorizer(acls, open);
            for (String topic : TOPICS) {
                compare(
                        authorizer,
                        topic,
                        TopicReaders.decide(
                                topic, acls.stream().map(Acl::binding).toList(), Set.of("User:admin"), open, true),
                        acls);
            }
        }
    }

    @Test
    void namesTheGroupsThatAreDeniedAndSaysIfGroupsAreOff() {
        AclPattern topic = new AclPattern(ResourceType.TOPIC, "a", PatternType.LITERAL);
        List<AclBinding> acls = List.of(
                new Acl(topic, "Group:ops", "*", AclOperation.READ, AclPermissionType.ALLOW).binding(),
                new Acl(topic, "Group:temps", "*", AclOperation.READ, AclPermissionType.DENY).binding(),
                new Acl(topic, "User:bob", "*", AclOperation.READ, AclPermissionType.ALLOW).binding());
        String allowed = "allowed READ on topic a";
        String unless = allowed + ", unless denied as a member of Group:temps";
        String off = "has no members, because ottla.token.groups.claim is not set";

        assertThat(TopicReaders.decide("a", acls, Set.of(), false, true))
                .extracting(TopicReaders.Reader::reason)
                .containsExactly(unless, "denied READ on topic a", unless, "no ACL allows it");
        assertThat(TopicReaders.decide("a", acls, Set.of(), false, false))
                .extracting(TopicReaders.Reader::reason)
                .containsExactly(off, off, allowed, "no ACL allows it");
    }

    @Test
    void takesAGroupInPlaceOfAUserButNoWildcardForGroups() {
        assertThat(AclRules.principal("Group:ops")).isEqualTo("Group:ops");
        assertThat(AclRules.principal("User:Group:ops")).isEqualTo("User:Group:ops");
        assertThatThrownBy(() -> AclRules.requireEffective("Group:*")).hasMessageContaining("is no group");
    }

    private static void compare(Authorizer authorizer, String topic, List<TopicReaders.Reader> readers, List<Acl> acls)
            throws IOException {
        for (String user : List.of("alice", "bob", "admin", "stranger", "member")) {
            boolean isMember = user.equals("member");
            TopicReaders.Reader row = readers.stream()
                    .filter(one -> one.principal().equals(isMember ? "Group:ops" : "User:" + user))
                    .findAny()
                    .orElse(readers.get(readers.size() - 1));
            for (String address : ADDRESSES) {
                Caller caller = new Caller(
                        new KafkaPrincipal("User", user),
                        InetAddress.getByName(address),
                        "SASL",
                        SecurityProtocol.SASL_SSL,
                        Optional.of(isMember ? Set.of("ops") : Set.of()));
                assertThat(row.allowed() && covers(row.from(), address) && !covers(row.except(), address))
                        .as("%s reads %s from %s under %s", user, topic, address, acls)
                        .isEqualTo(authorizer.allows(caller, Operation.READ, Resource.topic(topic))
                                && authorizer.allows(caller, Operation.DESCRIBE, Resource.topic(topic)));
            }
        }
    }

    private static boolean covers(List<String> hosts, String address) {
        return hosts.contains("*")
                || hosts.contains(address)
                || (hosts.contains("10.0.0.0/24") && address.startsWith("10.0.0."));
    }

    private static Acl acl(Random random) {
        return new Acl(
                new AclPattern(
                        random.nextInt(8) == 0 ? ResourceType.GROUP : ResourceType.TOPIC,
                        any(NAMES, random),
                        random.nextBoolean() ? PatternType.PREFIXED : PatternType.LITERAL),
                any(PRINCIPALS, random),
                any(HOSTS, random),
                any(OPERATIONS, random),
                random.nextInt(3) == 0 ? AclPermissionType.DENY : AclPermissionType.ALLOW);
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Authorizer authorizer(List<Acl> acls, boolean open) {
        MetadataImage image = MetadataReplay.replay(MetadataImage.EMPTY, new MetadataEvent.ClusterLevelRaised(5));
        for (Acl acl : acls) {
            image = MetadataReplay.replay(image, new MetadataEvent.SecurityChanged(new SecurityEvent.AclCreated(acl)));
        }
        MetadataCache metadata = new MetadataCache();
        metadata.publish(image);
        return Authorizers.of(
                BrokerSettings.of(Map.of(
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users",
                        "User:admin",
                        "allow.everyone.if.no.acl.found",
                        Boolean.toString(open))),
                metadata);
    }
}
