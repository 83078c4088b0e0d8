package io.ottla.admin;

import static io.ottla.clients.KafkaResults.result;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTransactionsResult;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Says whether a listing is certainly complete for the caller (R12). Brokers leave out what ACLs hide, without a sign.
 *
 * <p>A client does not know its principal, so the broker is asked about names. The same ACLs cover each name as one of these:
 * the name of an ACL, an unused name under the prefix of an ACL, or an unused name under no prefix. All methods block.
 */
public final class Visibility {
    private Visibility() {}

    /** Whether the caller may describe every topic. False if it may not read the ACLs. */
    public static boolean ofAllTopics(Admin admin) {
        return ofAll(
                admin,
                ResourceType.TOPIC,
                names -> admin.describeTopics(names).topicNameValues().values());
    }

    /** Whether the caller may describe an unused topic name with this prefix. */
    public static boolean ofTopicsUnder(Admin admin, String prefix) {
        return admin.describeTopics(List.of(prefix + UUID.randomUUID())).topicNameValues().values().stream()
                .allMatch(Visibility::isAllowed);
    }

    /** Whether the caller may describe every transactional id. False if it may not read the ACLs. */
    public static boolean ofAllTransactionalIds(Admin admin) {
        return ofAll(admin, ResourceType.TRANSACTIONAL_ID, ids -> {
            DescribeTransactionsResult answers = admin.describeTransactions(ids);
            return ids.stream().map(answers::description).toList();
        });
    }

    /** Whether the caller may describe the cluster, which lets it list every group and read the ACLs. */
    public static boolean ofCluster(Admin admin) {
        Set<AclOperation> allowed =
                result(admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                        .authorizedOperations());
        return allowed != null && allowed.contains(AclOperation.DESCRIBE);
    }

    /** Whether the caller may describe every topic with this prefix. One who may not read the ACLs is judged by an unused name. */
    public static boolean ofAllTopicsUnder(Admin admin, String prefix) {
        return prefix.isEmpty()
                ? ofAllTopics(admin)
                : allowsAll(
                        probes(admin, ResourceType.TOPIC, prefix),
                        names -> admin.describeTopics(names).topicNameValues().values());
    }

    /** Names that stand for all names with this prefix. The first is an unused one, and the only one if the caller may not read the ACLs. */
    public static List<String> probes(Admin admin, ResourceType type, String prefix) {
        String unused = UUID.randomUUID().toString();
        Collection<AclBinding> acls;
        try {
            acls = !ofCluster(admin)
                    ? List.of()
                    : result(admin.describeAcls(new AclBindingFilter(
                                    new ResourcePatternFilter(type, null, PatternType.ANY),
                                    AccessControlEntryFilter.ANY))
                            .values());
        } catch (SecurityDisabledException noAcls) {
            acls = List.of();
        }
        Stream<String> covered = acls.stream()
                .map(AclBinding::pattern)
                .filter(pattern -> pattern.patternType() == PatternType.PREFIXED
                        || !pattern.name().equals(ResourcePattern.WILDCARD_RESOURCE))
                .map(pattern -> pattern.name() + (pattern.patternType() == PatternType.PREFIXED ? unused : ""))
                .filter(name -> name.startsWith(prefix));
        return Stream.concat(Stream.of(prefix + unused), covered).distinct().toList();
    }

    private static boolean ofAll(
            Admin admin, ResourceType type, Function<List<String>, Collection<? extends KafkaFuture<?>>> describe) {
        return ofCluster(admin) && allowsAll(probes(admin, type, ""), describe);
    }

    private static boolean allowsAll(
            List<String> probes, Function<List<String>, Collection<? extends KafkaFuture<?>>> describe) {
        // Most restricted callers fail at the first name, which leaves one denial in the audit log instead of many.
        return Stream.of(probes.subList(0, 1), probes.subList(1, probes.size()))
                .allMatch(names ->
                        names.isEmpty() || describe.apply(names).stream().allMatch(Visibility::isAllowed));
    }

    private static boolean isAllowed(KafkaFuture<?> answer) {
        try {
            result(answer);
            return true;
        } catch (UnknownTopicOrPartitionException | InvalidTopicException | TransactionalIdNotFoundException absent) {
            return true;
        } catch (AuthorizationException hidden) {
            return false;
        }
    }
}
