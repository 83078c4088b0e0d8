package io.ottla.mirror.link.acls;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.parts.MirrorState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AclChoiceTest {
    @Test
    void deletesOnlyWhatTheLinkCreated() {
        AclPlan plan = AclPlan.of(
                Set.of(acl("new"), acl("kept")),
                Set.of(acl("kept"), acl("revoked"), acl("local")),
                Set.of(AclPlan.key(acl("kept")), AclPlan.key(acl("revoked"))));
        assertThat(plan.create()).containsExactly(acl("new"));
        assertThat(plan.delete()).containsExactly(acl("revoked"));
        assertThat(plan.forget()).containsExactly(AclPlan.key(acl("revoked")));
    }

    @Test
    void sparesTopicsThatHaveFailedOver() {
        AclPlan plan = AclPlan.of(
                        Set.of(acl("ord"), acl("pay")), Set.of(acl("orders")), Set.of(AclPlan.key(acl("orders"))))
                .sparing(Set.of("orders"));
        assertThat(plan.create()).containsExactly(acl("pay"));
        assertThat(plan.delete()).isEmpty();
    }

    @Test
    void disownsOnlyTheCreatedAclsThatCoverATopic() {
        Set<String> created = Set.of(AclPlan.key(acl("ord")), AclPlan.key(acl("pay")));
        assertThat(AclChoice.covering(Set.of(acl("ord"), acl("orders"), acl("pay")), created, Set.of("orders")))
                .containsExactly(AclPlan.key(acl("ord")));
    }

    @Test
    void selectsTheAclsOfTheLinksTopicsAndPrincipals() {
        LinkSettings all = new LinkSettings(Map.of());
        assertThat(all.selectsAcl(acl("ord"), Set.of("orders"))).isTrue();
        assertThat(all.selectsAcl(acl("pay"), Set.of("orders"))).isFalse();
        assertThat(new LinkSettings(Map.of("acl.principals", "User:bob")).selectsAcl(acl("ord"), Set.of("orders")))
                .isFalse();
    }

    @Test
    void namesTheAclsOfOtherTypesAndOfSelectedTopicsThatDoNotExist() {
        AclBinding cluster = read(ResourceType.CLUSTER, "kafka-cluster", "User:ops", AclPermissionType.ALLOW);
        Set<AclBinding> atSource = Set.of(cluster, acl("ord"), acl("other"), acl("pay"));
        Link link = new Link("east", Map.of("topics", "o.*"), Set.of());
        var mirrors = List.of(new MirrorTopic("orders", Map.of("state", MirrorState.MIRRORING.name())));

        assertThat(new AclChoice(link, mirrors, atSource, Set.of()).warning().orElseThrow())
                .contains("not copied: 2,", "User:ops ALLOW READ on CLUSTER kafka-cluster", "on TOPIC other*")
                .doesNotContain("ord*", "pay");
        assertThat(new AclChoice(link, mirrors, atSource, Set.of(cluster, acl("other")))
                        .warning()
                        .orElse(""))
                .doesNotContain("not copied");
    }

    @Test
    void aLinkThatTakesTheWholeClusterCopiesTheAclsOfTopicsThatDoNotExistYet() {
        Set<AclBinding> atSource = Set.of(acl("topic"), acl("later"), acl("excluded"));
        Map<String, String> settings = new HashMap<>(Map.of(
                "topics",
                ".*",
                "topics.exclude",
                "excluded.*",
                "acl.scope",
                "all",
                "acl.resource.types",
                "TOPIC,CLUSTER"));

        AclChoice whole = new AclChoice(new Link("east", settings, Set.of()), mirrors(1), atSource, Set.of());
        assertThat(whole.plan(Set.of()).create()).containsExactlyInAnyOrder(acl("topic"), acl("later"));
        assertThat(whole.warning()).isEmpty();

        settings.remove("acl.resource.types");
        AclChoice part = new AclChoice(new Link("east", settings, Set.of()), mirrors(1), atSource, Set.of());
        assertThat(part.plan(Set.of()).create()).containsExactly(acl("topic"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mirrors", "prefixes", "all"})
    void aNewGrantThatCoversAMovedTopicReachesTheMirrorsOrIsNamed(String scope) {
        Link link = new Link("east", Map.of("topics", ".*", "acl.scope", scope), Set.of());
        var topics = List.of(
                mirrors(1).get(0), new MirrorTopic("topic-moved", Map.of("state", MirrorState.WRITABLE.name())));
        for (AclBinding grant :
                List.of(acl("topic"), read(ResourceType.TOPIC, "*", "User:alice", AclPermissionType.ALLOW))) {
            AclChoice choice = new AclChoice(link, topics, Set.of(grant), Set.of());

            assertThat(choice.warning().isPresent())
                    .as("%s is named", grant)
                    .isEqualTo(choice.plan(Set.of()).create().isEmpty());
            assertThat(new AclChoice(link, topics, Set.of(grant), Set.of(grant)).warning())
                    .isEmpty();
        }
    }

    @Test
    void aMirroredRegistryIsClosedUntilAnAclNamesASubject() {
        Link link = new Link("east", Map.of("topics", ".*", "acl.scope", "all"), Set.of());
        var schemas = List.of(new MirrorTopic("_schemas", Map.of("state", MirrorState.MIRRORING.name())));

        assertThat(new AclChoice(link, schemas, Set.of(), Set.of(acl("_schemas"))).lacksSubjectAcls())
                .isTrue();
        assertThat(new AclChoice(link, schemas, Set.of(), Set.of(acl("subject:"))).lacksSubjectAcls())
                .isFalse();
        assertThat(new AclChoice(link, mirrors(1), Set.of(), Set.of()).lacksSubjectAcls())
                .isFalse();
    }

    @Test
    void subjectAclsFollowTheSchemas() {
        LinkSettings all = new LinkSettings(Map.of());
        assertThat(all.selectsAcl(acl("subject:ord"), Set.of("_schemas"))).isTrue();
        assertThat(all.selectsAcl(acl("subject:ord"), Set.of("orders"))).isFalse();
    }

    @Test
    void aDenialThatCoversAFailedOverTopicStillReachesTheMirrors() {
        var deny = new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.DENY);
        Set<AclBinding> wanted = Set.of(acl("ord"), new AclBinding(acl("ord").pattern(), deny));
        assertThat(AclChoice.narrowedDenials(wanted, Set.of(), Set.of("orders-eu", "pay"), Set.of("orders-us")))
                .containsExactly(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "orders-eu", PatternType.LITERAL), deny));
    }

    @Test
    void aFailedOverTopicStaysSparedAfterItsDeletionUntilItIsMirroredAgain() {
        Link link = new Link(
                "east", Map.of("keeper.failed_over.1", "deleted=", "keeper.failed_over.2", "again="), Set.of());
        List<MirrorTopic> mirrors = List.of(
                new MirrorTopic("again", Map.of("state", MirrorState.MIRRORING.name())),
                new MirrorTopic("promoted", Map.of("state", MirrorState.WRITABLE.name())));
        assertThat(AclChoice.failedOver(link, mirrors)).containsExactlyInAnyOrder("deleted", "promoted");
    }

    @Test
    void narrowingAboveTheLimitAddsNothingAndStillRevokesGrants() {
        AclBinding revoked = read(ResourceType.TOPIC, "topic-0", "User:gone", AclPermissionType.ALLOW);
        AclBinding denial = read(ResourceType.TOPIC, "topic-0", "User:barred", AclPermissionType.DENY);
        Set<AclBinding> present = Set.of(revoked, denial);
        Set<AclBinding> wildcards = IntStream.range(0, 120)
                .mapToObj(user -> read(ResourceType.TOPIC, "*", "User:" + user, AclPermissionType.ALLOW))
                .collect(Collectors.toSet());

        AclPlan within = new AclChoice(linkThatCreated(present), mirrors(100), wildcards, present).plan(Set.of());
        assertThat(within.create().size()).isEqualTo(12_000);
        assertThat(within.obstacle()).isEmpty();

        AclPlan above = new AclChoice(linkThatCreated(present), mirrors(101), wildcards, present).plan(Set.of());
        assertThat(above.create().size()).isZero();
        assertThat(above.delete()).containsExactly(revoked);
        assertThat(above.forget()).containsExactly(AclPlan.key(revoked));
        assertThat(above.obstacle().orElseThrow()).contains("12000", "acl.scope");
    }

    @Test
    void aGroupWhoseOffsetsCannotBeReadKeepsItsGrantAndHoldsUpNoRevocation() {
        AclBinding revoked = read(ResourceType.TOPIC, "topic-0", "User:gone", AclPermissionType.ALLOW);
        Set<AclBinding> present = Set.of(revoked, groupGrant("unreadable"));
        AclChoice choice = new AclChoice(linkThatCreated(present), mirrors(1), Set.of(groupGrant("*")), present);
        var atSource = new Answers<>(
                Map.of("readable", Map.of(new TopicPartition("topic-0", 0), new OffsetAndMetadata(1))),
                Map.of("unreadable", new GroupAuthorizationException("denied")));

        for (Optional<Set<String>> here : List.of(Optional.of(Set.of("unreadable")), Optional.<Set<String>>empty())) {
            AclPlan plan = choice.plan(choice.groups(here, atSource));
            assertThat(plan.create()).containsExactly(groupGrant("readable"));
            assertThat(plan.delete()).containsExactly(revoked);
        }
    }

    private static Link linkThatCreated(Set<AclBinding> acls) {
        Map<String, String> values = new HashMap<>(Map.of("acl.scope", "mirrors"));
        acls.stream().map(AclPlan::key).forEach(key -> values.put("keeper.acl." + key, key + "="));
        return new Link("east", values, Set.of());
    }

    private static List<MirrorTopic> mirrors(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new MirrorTopic("topic-" + number, Map.of("state", MirrorState.MIRRORING.name())))
                .toList();
    }

    private static AclBinding groupGrant(String group) {
        return read(ResourceType.GROUP, group, "User:alice", AclPermissionType.ALLOW);
    }

    private static AclBinding read(ResourceType type, String name, String principal, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.READ, permission));
    }

    private static AclBinding acl(String prefix) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW));
    }
}
