package io.ottla.mirror.link;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.parts.MirrorState;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AclSyncTest {
    @Test
    void deletesOnlyWhatTheLinkCreated() {
        AclSync.Plan plan = AclSync.Plan.of(
                Set.of(acl("new"), acl("kept")),
                Set.of(acl("kept"), acl("revoked"), acl("local")),
                Set.of(AclSync.key(acl("kept")), AclSync.key(acl("revoked"))));
        assertThat(plan.create()).containsExactly(acl("new"));
        assertThat(plan.delete()).containsExactly(acl("revoked"));
        assertThat(plan.forget()).containsExactly(AclSync.key(acl("revoked")));
    }

    @Test
    void sparesTopicsThatHaveFailedOver() {
        AclSync.Plan plan = AclSync.Plan.of(
                        Set.of(acl("ord"), acl("pay")), Set.of(acl("orders")), Set.of(AclSync.key(acl("orders"))))
                .sparing(Set.of("orders"));
        assertThat(plan.create()).containsExactly(acl("pay"));
        assertThat(plan.delete()).isEmpty();
    }

    @Test
    void disownsOnlyTheCreatedAclsThatCoverATopic() {
        Set<String> created = Set.of(AclSync.key(acl("ord")), AclSync.key(acl("pay")));
        assertThat(AclSync.covering(Set.of(acl("ord"), acl("orders"), acl("pay")), created, Set.of("orders")))
                .containsExactly(AclSync.key(acl("ord")));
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
    void subjectAclsFollowTheSchemas() {
        LinkSettings all = new LinkSettings(Map.of());
        assertThat(all.selectsAcl(acl("subject:ord"), Set.of("_schemas"))).isTrue();
        assertThat(all.selectsAcl(acl("subject:ord"), Set.of("orders"))).isFalse();
    }

    @Test
    void aDenialThatCoversAFailedOverTopicStillReachesTheMirrors() {
        var deny = new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.DENY);
        Set<AclBinding> wanted = Set.of(acl("ord"), new AclBinding(acl("ord").pattern(), deny));
        assertThat(AclSync.narrowedDenials(wanted, Set.of(), Set.of("orders-eu", "pay"), Set.of("orders-us")))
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
        assertThat(AclSync.failedOver(link, mirrors)).containsExactlyInAnyOrder("deleted", "promoted");
    }

    @Test
    void aTargetWithoutAnAuthorizerIsLoggedOnce() {
        LinkAdmin open = new LinkAdmin((Admin) Proxy.newProxyInstance(
                Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, (proxy, method, arguments) -> {
                    throw new SecurityDisabledException("no authorizer");
                }));
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(AclSync.class);
        log.setLevel(Level.INFO);
        log.addAppender(lines);
        AclSync sync = new AclSync();
        for (int round = 0; round < 3; round++) {
            sync.sync(new Link("east", Map.of(), Set.of()), open, open, List.of());
        }
        log.detachAppender(lines);

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("Link east copies no ACLs: this cluster has no authorizer");
    }

    private static AclBinding acl(String prefix) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW));
    }
}
