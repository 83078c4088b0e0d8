package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.assignor.TopicsView;
import io.ottla.coordinators.group.state.consumer.MemberLoad;
import java.util.function.Supplier;

/** The environment of a streams group. */
public record StreamsContext(Supplier<StreamsSettings> settings, Supplier<TopicsView> topics, MemberLoad load) {}
