package io.ottla.coordinators.group.state.consumer;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** Validates a heartbeat's fields and its sender. */
final class HeartbeatChecks {
    /** Longer ones could not be keys of records, whose strings have a length of two bytes. */
    private static final int MAX_KEY_CHARS = 10_000;

    private final ConsumerGroup group;
    private final ConsumerSettings settings;

    HeartbeatChecks(ConsumerGroup group, ConsumerSettings settings) {
        this.group = group;
        this.settings = settings;
    }

    Optional<GroupError> refusal(HeartbeatAsk ask) {
        return form(ask).or(() -> ask.memberEpoch() < HeartbeatAsk.JOIN ? leaving(ask) : standing(ask));
    }

    /** What is wrong with a heartbeat whatever the group. */
    Optional<GroupError> form(HeartbeatAsk ask) {
        if (ask.memberId().isEmpty()) {
            return invalid("MemberId can't be empty.");
        }
        if (ask.instanceId().filter(String::isEmpty).isPresent()) {
            return invalid("InstanceId can't be empty.");
        }
        if (ask.rackId().filter(String::isEmpty).isPresent()) {
            return invalid("RackId can't be empty.");
        }
        if (ask.memberEpoch() < HeartbeatAsk.LEAVE_FOR_A_WHILE) {
            return invalid("MemberEpoch is invalid.");
        }
        if (ask.memberEpoch() == HeartbeatAsk.LEAVE_FOR_A_WHILE
                && ask.instanceId().isEmpty()) {
            return invalid("InstanceId can't be null.");
        }
        boolean longName = ask.memberId().length() > MAX_KEY_CHARS
                || ask.pattern().orElse("").length() > MAX_KEY_CHARS;
        if (longName || bytes(ask) > settings.maxSubscriptionBytes()) {
            return invalid("The subscription is too large.");
        }
        return ask.joins() ? joining(ask).or(() -> wishes(ask)) : wishes(ask);
    }

    private static Optional<GroupError> joining(HeartbeatAsk ask) {
        if (ask.rebalanceTimeoutMs() < 0) {
            return invalid("RebalanceTimeoutMs must be provided in first request.");
        }
        if (ask.owned().filter(PartitionSet::isEmpty).isEmpty()) {
            return invalid("TopicPartitions must be empty when (re-)joining.");
        }
        // Who wants nothing yet says so by an empty list or an empty pattern.
        return ask.topicNames().isPresent() || ask.pattern().isPresent()
                ? Optional.empty()
                : invalid("Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.");
    }

    private Optional<GroupError> wishes(HeartbeatAsk ask) {
        Optional<String> unknown =
                ask.assignor().filter(name -> settings.assignors().find(name).isEmpty());
        if (unknown.isPresent()) {
            return Optional.of(GroupError.of(
                    Errors.UNSUPPORTED_ASSIGNOR,
                    "ServerAssignor " + unknown.get() + " is not supported. Supported assignors: "
                            + String.join(", ", settings.assignors().names()) + "."));
        }
        return ask.pattern().filter(text -> !text.isEmpty()).flatMap(HeartbeatChecks::pattern);
    }

    private static Optional<GroupError> pattern(String text) {
        return TopicPatterns.fault(text)
                .map(fault -> GroupError.of(
                        Errors.INVALID_REGULAR_EXPRESSION,
                        "SubscribedTopicRegex `" + text + "` is not a valid regular expression: " + fault + "."));
    }

    private static long bytes(HeartbeatAsk ask) {
        Stream<String> texts = Stream.concat(
                Stream.of(
                        ask.memberId(),
                        ask.clientId(),
                        ask.instanceId().orElse(""),
                        ask.rackId().orElse(""),
                        ask.pattern().orElse("")),
                ask.topicNames().stream().flatMap(names -> names.stream()));
        return texts.mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length)
                .sum();
    }

    private Optional<GroupError> leaving(HeartbeatAsk ask) {
        if (ask.instanceId().isPresent()) {
            return holder(ask, ask.instanceId().get());
        }
        return group.member(ask.memberId()).isPresent() ? Optional.empty() : unknownMember(ask);
    }

    private Optional<GroupError> standing(HeartbeatAsk ask) {
        Optional<ConsumerMember> known = group.member(ask.memberId());
        if (ask.joins()) {
            return place(ask).or(() -> known.isPresent() ? Optional.empty() : room(ask));
        }
        if (ask.instanceId().isPresent()) {
            Optional<GroupError> notIt = holder(ask, ask.instanceId().get());
            if (notIt.isPresent()) {
                return notIt;
            }
        }
        return known.isPresent() ? epoch(ask, known.get().current()) : unknownMember(ask);
    }

    /** Whether the place of a static member is free, or was left by its former incarnation. One of the classic protocol cannot say so. */
    private Optional<GroupError> place(HeartbeatAsk ask) {
        return ask.instanceId()
                .flatMap(group::idOf)
                .filter(holder -> !holder.equals(ask.memberId()))
                .filter(holder -> group.current(holder).memberEpoch() != CurrentAssignment.LEFT)
                .filter(holder ->
                        group.member(holder).filter(ConsumerMember::isClassic).isEmpty())
                .map(holder -> GroupError.of(
                        Errors.UNRELEASED_INSTANCE_ID,
                        "Static member " + ask.memberId() + " with instance id "
                                + ask.instanceId().orElse("")
                                + " cannot join the group because the instance id is owned by member " + holder + "."));
    }

    private Optional<GroupError> room(HeartbeatAsk ask) {
        boolean replaces = ask.instanceId().flatMap(group::idOf).isPresent();
        return replaces || group.size() < settings.maxSize()
                ? Optional.empty()
                : Optional.of(GroupError.of(
                        Errors.GROUP_MAX_SIZE_REACHED,
                        "The consumer group has reached its maximum capacity of " + settings.maxSize() + " members."));
    }

    private Optional<GroupError> holder(HeartbeatAsk ask, String instanceId) {
        Optional<String> holder = group.idOf(instanceId);
        if (holder.isEmpty()) {
            return Optional.of(GroupError.of(
                    Errors.UNKNOWN_MEMBER_ID, "Instance id " + instanceId + " is not a member of the group."));
        }
        return holder.get().equals(ask.memberId())
                ? Optional.empty()
                : Optional.of(GroupError.of(
                        Errors.FENCED_INSTANCE_ID,
                        "Static member " + ask.memberId() + " with instance id " + instanceId + " was fenced by member "
                                + holder.get() + "."));
    }

    /** An answer may have been lost: who comes with the epoch before and has nothing else is let in. */
    private static Optional<GroupError> epoch(HeartbeatAsk ask, CurrentAssignment current) {
        int received = ask.memberEpoch();
        boolean missedAnswer = received == current.previousEpoch()
                && ask.owned()
                        .filter(owned -> current.assigned().partitions().containsAll(owned))
                        .isPresent();
        if (received == current.memberEpoch() || (received < current.memberEpoch() && missedAnswer)) {
            return Optional.empty();
        }
        String relation = received > current.memberEpoch() ? "greater" : "smaller";
        return Optional.of(GroupError.of(
                Errors.FENCED_MEMBER_EPOCH,
                "The consumer group member has a " + relation + " member epoch (" + received
                        + ") than the one known by the group coordinator (" + current.memberEpoch()
                        + "). The member must abandon all its partitions and rejoin."));
    }

    private static Optional<GroupError> unknownMember(HeartbeatAsk ask) {
        return Optional.of(
                GroupError.of(Errors.UNKNOWN_MEMBER_ID, "Member " + ask.memberId() + " is not a member of the group."));
    }

    private static Optional<GroupError> invalid(String message) {
        return Optional.of(GroupError.of(Errors.INVALID_REQUEST, message));
    }
}
