package io.ottla.http.rest.member;

import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Rights;
import java.util.Collection;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Under ACLs a member belongs to a user, and each call has the rights of that user's current groups. The member's Kafka clients have
 * the groups of an earlier call. They serve a call with other groups only if that makes no difference.
 */
public final class MemberRights {
    private MemberRights() {}

    static boolean mayUse(Rights caller, MemberDescriptor member) {
        return !caller.authority().enforcesAcls()
                || Caller.principal(caller.principal()).equals(Caller.principal(member.creator()));
    }

    /** Whether the member's clients may serve this call of its user. If not, the member must start again with the call's groups. */
    static boolean clientsSuit(Rights caller, MemberDescriptor member) {
        if (hasSameGroups(caller, member)) {
            return true;
        }
        // What a pattern finds depends on the rights on every topic.
        if (member.interest() instanceof Interest.Matching) {
            return false;
        }
        Rights clients = new Rights(caller.authority(), member.creator(), caller.address(), caller.api());
        return Stream.concat(
                        Stream.of(AclResource.group(member.id().group())),
                        topics(member.interest()).map(AclResource::topic))
                .allMatch(read -> caller.may(AclOperation.READ, read) && clients.may(AclOperation.READ, read));
    }

    /** Checks a right on partitions that a call names, if the broker would check it for other groups. Throws with status 403. */
    public static void require(
            Rights caller, MemberDescriptor member, AclOperation operation, Collection<TopicPartition> partitions) {
        if (!hasSameGroups(caller, member)) {
            partitions.stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .forEach(topic -> caller.require(operation, AclResource.topic(topic)));
        }
    }

    private static boolean hasSameGroups(Rights caller, MemberDescriptor member) {
        return !caller.authority().enforcesAcls() || caller.principal().equals(member.creator());
    }

    private static Stream<String> topics(Interest interest) {
        if (interest instanceof Interest.Partitions assigned) {
            return assigned.partitions().stream().map(TopicPartition::topic).distinct();
        }
        return interest instanceof Interest.Topics subscribed ? subscribed.topics().stream() : Stream.empty();
    }
}
