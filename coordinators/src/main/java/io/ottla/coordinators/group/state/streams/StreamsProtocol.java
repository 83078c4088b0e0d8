package io.ottla.coordinators.group.state.streams;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Handles the heartbeats and time-outs of a streams group's members. */
public final class StreamsProtocol {
    private final StreamsGroup group;

    /** The protocol of one group. */
    public StreamsProtocol(StreamsGroup group) {
        this.group = group;
    }

    /** A member joins, is alive, or leaves. The heartbeat has no {@link StreamsHeartbeat#fault}. */
    public Outcome heartbeat(StreamsHeartbeat ask, Reply<StreamsAnswer> reply, Moment now) {
        StreamsChecks checks = new StreamsChecks(group, ask);
        Optional<GroupError> refusal = checks.refusal();
        if (refusal.isPresent()) {
            return Outcome.answer(reply, new StreamsAnswer.Refused(refusal.get()));
        }
        Outcome.Builder out = new Outcome.Builder();
        StreamsAnswer answer =
                ask.memberEpoch() < 0 ? leave(ask, now, out) : new StreamsDraft(checks, now, out).decide();
        out.answer(reply, answer, StreamsAnswer::failed);
        return out.build();
    }

    private StreamsAnswer leave(StreamsHeartbeat ask, Moment now, Outcome.Builder out) {
        String id = ask.memberId();
        if (ask.shutdown()) {
            group.stoppedBy = Optional.of(id);
        }
        if (ask.memberEpoch() == StreamsHeartbeat.LEAVE) {
            remove(List.of(id), out);
        } else {
            out.write(new StreamsRecord.Assigned(group.id, id, Optional.of(TaskAssignment.AWAY)));
            group.watch(id, group.roster.member(id).orElseThrow(), TaskAssignment.AWAY, now);
            withdrawEndpoint(id);
        }
        return new StreamsAnswer.Left(ask.memberEpoch());
    }

    /** Removes the members that were silent for too long, or did not give up tasks within their rebalance timeout. */
    public Outcome onTime(Moment now) {
        List<String> overdue = new ArrayList<>();
        for (String id : new TreeSet<>(group.deadlines.takeOverdue(now.steadyMs()))) {
            if (group.roster.member(id).isPresent()) {
                overdue.add(id);
                // If the records are refused, the next deadline tries again.
                group.heardOf(id, now);
            } else {
                group.forgetVolatile(id);
            }
        }
        Outcome.Builder out = new Outcome.Builder();
        if (!overdue.isEmpty()) {
            remove(overdue, out);
        }
        return out.build();
    }

    /** Records were refused, so the endpoints are not those that the last answer had. */
    public void refused() {
        group.endpoints.changed();
    }

    private void remove(List<String> members, Outcome.Builder out) {
        for (String id : members) {
            group.erase(id, out);
            withdrawEndpoint(id);
        }
        StreamsRecord.Epoch old = group.epoch;
        StreamsRecord.Epoch next =
                new StreamsRecord.Epoch(old.number() + 1, old.metadataHash(), old.readyTopologyEpoch(), old.settings());
        out.write(new StreamsRecord.GroupEpoch(group.id, Optional.of(next)));
    }

    private void withdrawEndpoint(String id) {
        if (group.roster.member(id).flatMap(StreamsMember::endpoint).isPresent()) {
            group.endpoints.changed();
        }
    }
}
