package io.ottla.coordinators.group.state.consumer;

import io.ottla.coordinators.group.state.assignor.TopicsView;
import java.util.function.Supplier;

/**
 * The environment of a consumer group.
 *
 * @param settings what is set for it now
 * @param topics the cluster's topics now
 */
public record ConsumerContext(Supplier<ConsumerSettings> settings, Supplier<TopicsView> topics, MemberLoad load) {}
