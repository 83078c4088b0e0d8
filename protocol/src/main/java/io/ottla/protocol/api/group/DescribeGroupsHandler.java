package io.ottla.protocol.api.group;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.coordinators.group.state.GroupDescription;
import io.ottla.coordinators.group.state.GroupPhase;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.AuthorizedOperations;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeGroups: the state and members of classic groups. An unknown group is reported as "Dead", and since version 6
 * as not found.
 */
final class DescribeGroupsHandler implements ApiHandler<DescribeGroupsRequestData, DescribeGroupsResponseData> {
    private static final int NOT_FOUND_SINCE = 6;

    private final Broker broker;

    DescribeGroupsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DESCRIBE_GROUPS, 0, 6);
    }

    @Override
    public void handle(
            RequestContext context, DescribeGroupsRequestData request, Reply<DescribeGroupsResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        List<DescribedGroup> groups = request.groups().stream()
                .map(id -> new DescribedGroup().setGroupId(id))
                .toList();
        Countdown countdown =
                new Countdown(groups.size(), () -> reply.complete(new DescribeGroupsResponseData().setGroups(groups)));
        for (DescribedGroup group : groups) {
            GroupCommand.Describe describe = new GroupCommand.Describe(group.groupId(), description -> {
                fill(group, description, context.version());
                if (request.includeAuthorizedOperations() && group.errorCode() == Errors.NONE.code()) {
                    group.setAuthorizedOperations(
                            AuthorizedOperations.of(cluster.access(), Resource.group(group.groupId())));
                }
                countdown.came();
            });
            if (cluster.allows(Operation.DESCRIBE, Resource.group(group.groupId()))) {
                broker.groups().tell(describe);
            } else {
                describe.refuse(Errors.GROUP_AUTHORIZATION_FAILED);
            }
        }
    }

    private static void fill(DescribedGroup group, GroupDescription description, int version) {
        boolean failed = description.error() != Errors.NONE;
        boolean dead = description.phase() == GroupPhase.DEAD;
        group.setErrorCode(description.error().code())
                .setGroupState(failed ? "" : description.phase().label())
                .setProtocolType(description.protocolType())
                .setProtocolData(description.protocolName())
                .setMembers(description.members().stream()
                        .map(DescribeGroupsHandler::member)
                        .toList());
        if (!failed && dead && version >= NOT_FOUND_SINCE) {
            group.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                    .setErrorMessage(description.note().orElse("Group " + group.groupId() + " not found."));
        }
    }

    private static DescribedGroupMember member(GroupDescription.DescribedMember member) {
        return new DescribedGroupMember()
                .setMemberId(member.memberId())
                .setGroupInstanceId(member.instanceId().orElse(null))
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setMemberMetadata(member.metadata().get())
                .setMemberAssignment(member.assignment().get());
    }
}
