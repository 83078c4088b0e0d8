package io.ottla.protocol.api.group;

import io.ottla.actors.access.Caller;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** OffsetFetch: of one group before version 8, of several since; by topic name, and from version 10 on by topic id only. */
final class OffsetFetchHandler implements ApiHandler<OffsetFetchRequestData, OffsetFetchResponseData> {
    private static final int SEVERAL_GROUPS_SINCE = 8;

    private final Broker broker;

    OffsetFetchHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.OFFSET_FETCH, 1, 10);
    }

    /** A lag monitor may name a million partitions. Groups and topics take more heap, so only a caller with rights is believed. */
    @Override
    public boolean hasSmallElements(Caller caller) {
        return broker.authorizer().allowsAny(caller, Operation.DESCRIBE, Resource.Type.GROUP);
    }

    @Override
    public void handle(RequestContext context, OffsetFetchRequestData request, Reply<OffsetFetchResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        boolean several = context.version() >= SEVERAL_GROUPS_SINCE;
        List<OffsetFetchRequestGroup> asked = several ? request.groups() : List.of(SingleOffsetFetch.asked(request));
        List<OffsetFetchOfGroup> fetches = asked.stream()
                .map(group -> new OffsetFetchOfGroup(context.version(), group, request.requireStable(), cluster))
                .toList();
        Countdown countdown = new Countdown(
                fetches.size(),
                () -> reply.complete(
                        several
                                ? new OffsetFetchResponseData()
                                        .setGroups(fetches.stream()
                                                .map(OffsetFetchOfGroup::response)
                                                .toList())
                                : SingleOffsetFetch.answered(
                                        context.version(),
                                        asked.get(0),
                                        fetches.get(0).response())));
        fetches.forEach(fetch -> fetch.start(broker.groups(), countdown::came));
    }
}
