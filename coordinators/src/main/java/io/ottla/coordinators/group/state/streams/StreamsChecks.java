package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.consumer.MemberState;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Finds the reason why a group refuses a well-formed heartbeat. */
record StreamsChecks(StreamsGroup group, StreamsHeartbeat ask) {

    Optional<GroupError> refusal() {
        int limit = group.context.settings().get().maxMemberBytes();
        if (ask.bytes() > limit) {
            return error(
                    Errors.INVALID_REQUEST,
                    "The topology and the member's tags take more than " + limit
                            + " bytes, which is half of message.max.bytes.");
        }
        return ask.joins() ? ofJoin() : ofIdentity().or(this::ofEpoch).or(this::ofTasks);
    }

    /** The member whose place the heartbeat takes: the holder of its instance id, or else itself. */
    String place() {
        return holder().orElse(ask.memberId());
    }

    private Optional<String> holder() {
        return ask.traits().instanceId().flatMap(group.roster::idOfInstance);
    }

    private Optional<GroupError> ofJoin() {
        String place = place();
        if (!place.equals(ask.memberId())) {
            if (!group.roster.assignment(place).isAway()) {
                return error(
                        Errors.UNRELEASED_INSTANCE_ID,
                        "The member " + place + " still has the instance id " + instance() + ".");
            }
            if (group.roster.member(ask.memberId()).isPresent()) {
                return error(
                        Errors.INVALID_REQUEST, "The member " + ask.memberId() + " cannot take another's instance id.");
            }
        }
        int maxSize = group.context.settings().get().maxSize();
        if (group.roster.member(place).isEmpty() && group.size() >= maxSize) {
            return error(
                    Errors.GROUP_MAX_SIZE_REACHED,
                    "The streams group has " + maxSize + " members, which is group.streams.max.size.");
        }
        Topology sent = ask.topology().orElseThrow();
        return sent.equals(group.topology) || sent.epoch() < group.topology.epoch() || isAlone()
                ? Optional.empty()
                : error(
                        Errors.INVALID_REQUEST,
                        "The members of the group " + group.id
                                + " run another topology. Stop them all before this one starts.");
    }

    /** Whether no other member runs. */
    boolean isAlone() {
        return group.roster.members.keySet().stream()
                .allMatch(id ->
                        id.equals(ask.memberId()) || group.roster.assignment(id).isAway());
    }

    private Optional<GroupError> ofIdentity() {
        if (ask.traits().instanceId().isPresent() && holder().isEmpty()) {
            return error(Errors.UNKNOWN_MEMBER_ID, "No member has the instance id " + instance() + ".");
        }
        if (!place().equals(ask.memberId())) {
            return error(
                    Errors.FENCED_INSTANCE_ID,
                    "The member " + place() + " has the instance id " + instance() + " now.");
        }
        return group.roster.member(ask.memberId()).isPresent()
                ? Optional.empty()
                : error(Errors.UNKNOWN_MEMBER_ID, "The group " + group.id + " has no member " + ask.memberId() + ".");
    }

    /** The previous epoch is right if the answer that told the new one was lost. */
    private Optional<GroupError> ofEpoch() {
        TaskAssignment told = group.roster.assignment(ask.memberId());
        boolean fits = ask.memberEpoch() == told.memberEpoch()
                || (ask.memberEpoch() == told.previousEpoch()
                        && ask.owned()
                                .filter(owned -> owned.all().allMatch(told::holds))
                                .isPresent());
        return ask.memberEpoch() < 0 || (fits && told.state() != MemberState.UNKNOWN)
                ? Optional.empty()
                : error(
                        Errors.FENCED_MEMBER_EPOCH,
                        "The member is in epoch " + told.memberEpoch() + ", not " + ask.memberEpoch()
                                + ". It must give up its tasks and join again.");
    }

    private Optional<GroupError> ofTasks() {
        Layout layout = group.layout();
        TaskAssignment told = group.roster.assignment(ask.memberId());
        return ask.owned().filter(owned -> ask.memberEpoch() > 0 && layout.isReady()).stream()
                .flatMap(Tasks::all)
                .filter(task -> !layout.has(task) && !told.holds(task))
                .findFirst()
                .flatMap(task -> error(Errors.INVALID_REQUEST, "The topology has no task " + task + "."));
    }

    private String instance() {
        return ask.traits().instanceId().orElse("");
    }

    private static Optional<GroupError> error(Errors error, String words) {
        return Optional.of(GroupError.of(error, words));
    }
}
