package io.ottla.benchmarks.broker;

import io.ottla.benchmarks.rig.Clients;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Creates literal and prefixed topic ACLs. One allows the benchmark's client to use the topics of the samples. One in a
 * hundred covers those topics for another user, and the rest cover other topics.
 */
final class ManyAcls {
    private static final int PER_REQUEST = 500;

    private ManyAcls() {}

    static void create(Clients clients, int count) throws Exception {
        List<AclBinding> acls =
                IntStream.range(0, count).mapToObj(ManyAcls::acl).toList();
        try (Admin admin = clients.admin()) {
            for (int i = 0; i < acls.size(); i += PER_REQUEST) {
                admin.createAcls(acls.subList(i, Math.min(acls.size(), i + PER_REQUEST)))
                        .all()
                        .get();
            }
        }
    }

    private static AclBinding acl(int number) {
        String topic = number % 100 == 0 ? "sample-" : "team-" + number;
        PatternType type = number % 2 == 0 ? PatternType.PREFIXED : PatternType.LITERAL;
        String principal = number == 0 ? "User:ANONYMOUS" : "User:user-" + number;
        AclPermissionType permission = number % 7 == 1 ? AclPermissionType.DENY : AclPermissionType.ALLOW;
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, type),
                new AccessControlEntry(principal, "*", AclOperation.ALL, permission));
    }
}
