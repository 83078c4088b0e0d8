package io.ottla.coordinators.group.state.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import io.ottla.coordinators.group.state.consumer.MemberLoad;
import java.util.function.Supplier;

/**
 * The environment of a share group.
 *
 * @param jobs carries out a job at the share coordinators, and reports its end to the group
 */
public record ShareContext(
        Supplier<ShareSettings> settings, Supplier<TopicsView> topics, MemberLoad load, Reply<StateJob> jobs) {}
