package io.ottla.coordinators.group.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.format.GroupRecordCodec;
import io.ottla.coordinators.group.state.share.ShareContext;
import io.ottla.coordinators.group.state.streams.StreamsAnswer;
import io.ottla.coordinators.group.state.streams.StreamsContext;
import io.ottla.coordinators.group.state.streams.StreamsDescription;
import io.ottla.coordinators.group.state.streams.StreamsHeartbeat;
import io.ottla.coordinators.group.state.streams.StreamsMember;
import io.ottla.coordinators.group.state.streams.StreamsSettings;
import io.ottla.coordinators.group.state.streams.Task;
import io.ottla.coordinators.group.state.streams.Tasks;
import io.ottla.coordinators.group.state.streams.Topology;
import io.ottla.coordinators.runtime.state.Answer;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/** A streams group with its log and its clock. The application repartitions the topic lines and counts in a store. */
final class TestStreamsGroup {
    static final String ID = "app";
    static final int SESSION_MS = 10_000;
    static final int REBALANCE_MS = 30_000;
    static final Topology TOPOLOGY = new Topology(
            0,
            List.of(
                    new Topology.Subtopology(
                            "0", List.of("lines"), List.of(), List.of(), List.of("words"), List.of(), List.of()),
                    new Topology.Subtopology(
                            "1",
                            List.of(),
                            List.of(),
                            List.of(internal("log")),
                            List.of(),
                            List.of(internal("words")),
                            List.of())));

    final List<CoordinatorRecord> log = new ArrayList<>();
    TestTopics topics = TestTopics.EMPTY.with("lines", 2).with("words", 2).with("log", 2);
    StreamsSettings.Copies copies = new StreamsSettings.Copies(0, 2, 100, List.of());
    int delayMs;
    int maxSize = 100;
    Errors logAnswers = Errors.NONE;
    long nowMs = 1_000_000;
    Group group = replayed();

    TestStreamsGroup() {
        group.start(now());
    }

    static Topology.InternalTopic internal(String name) {
        return new Topology.InternalTopic(name, 0, 0, new TreeMap<>());
    }

    /** A heartbeat under construction. */
    final class Beat {
        final String member;
        final int epoch;
        String process;
        Optional<String> instance = Optional.empty();
        Optional<Topology> topology;
        Optional<Tasks> owned;
        Optional<Map<Task, Long>> offsets = Optional.empty();
        Optional<Map<Task, Long>> ends = Optional.empty();
        Optional<StreamsMember.Endpoint> endpoint = Optional.empty();
        int endpointsEpoch;
        boolean shutdown;

        private Beat(String member, int epoch) {
            this.member = member;
            this.epoch = epoch;
            process = member;
            topology = Optional.of(TOPOLOGY).filter(unused -> epoch == 0);
            owned = Optional.of(Tasks.NONE).filter(unused -> epoch == 0);
        }

        Beat with(Consumer<Beat> change) {
            change.accept(this);
            return this;
        }

        Beat owning(Tasks tasks) {
            return with(beat -> owned = Optional.of(tasks));
        }

        StreamsAnswer send() {
            StreamsHeartbeat ask = new StreamsHeartbeat(
                    member,
                    epoch,
                    endpointsEpoch,
                    new StreamsHeartbeat.Traits(
                            instance,
                            Optional.empty(),
                            "client",
                            "/host",
                            OptionalInt.of(REBALANCE_MS),
                            Optional.of(process),
                            endpoint,
                            Optional.empty()),
                    topology,
                    owned,
                    offsets,
                    ends,
                    shutdown);
            return ask.fault()
                    .<StreamsAnswer>map(StreamsAnswer.Refused::new)
                    .orElseGet(() -> ask(reply -> new StreamsGroupCommand.Heartbeat(ID, ask, reply)));
        }

        StreamsAnswer.Accepted accepted() {
            StreamsAnswer answer = send();
            assertThat(answer).isInstanceOf(StreamsAnswer.Accepted.class);
            return (StreamsAnswer.Accepted) answer;
        }

        Errors refusal() {
            return send() instanceof StreamsAnswer.Refused refused
                    ? refused.reason().error()
                    : Errors.NONE;
        }
    }

    Beat beat(String member, int epoch) {
        return new Beat(member, epoch);
    }

    <T> T ask(Function<Reply<T>, GroupCommand> command) {
        Asked<T> asked = new Asked<>();
        carryOut(group.decide(command.apply(asked), now()));
        return asked.get();
    }

    StreamsDescription describe() {
        return ask(reply -> new StreamsGroupCommand.Describe(ID, reply));
    }

    Moment now() {
        return new Moment(1_700_000_000_000L + nowMs, nowMs);
    }

    void pass(long ms) {
        long until = nowMs + ms;
        while (group.nextDeadlineMs() <= until) {
            nowMs = Math.max(nowMs, group.nextDeadlineMs());
            carryOut(group.onTime(now()));
        }
        nowMs = until;
    }

    /** Records go through their stored form. */
    void carryOut(Outcome outcome) {
        if (outcome.writes() && logAnswers != Errors.NONE) {
            outcome.answers().forEach(answer -> answer.refuse(logAnswers));
            carryOut(group.onRefused(outcome, now()));
            return;
        }
        for (CoordinatorRecord record : outcome.records()) {
            byte[] value = GroupRecordCodec.value(record);
            log.add(GroupRecordCodec.read(
                            ByteBuffer.wrap(GroupRecordCodec.key(record)),
                            value == null ? null : ByteBuffer.wrap(value))
                    .orElseThrow());
            group.replay(record);
        }
        outcome.answers().forEach(Answer::give);
        // So every test shows that the small form of an idle group loses nothing.
        group.idle().ifPresent(form -> {
            group = fresh();
            form.restore(group);
            group.start(now());
        });
    }

    /** Another coordinator takes over, from a log that is compacted. */
    void failOver() {
        Map<ByteBuffer, CoordinatorRecord> last = new LinkedHashMap<>();
        for (CoordinatorRecord record : log) {
            ByteBuffer key = ByteBuffer.wrap(GroupRecordCodec.key(record));
            last.remove(key);
            last.put(key, record);
        }
        log.clear();
        log.addAll(last.values());
        group.abandon(Errors.NOT_COORDINATOR).forEach(Answer::give);
        group = replayed();
        group.start(now());
    }

    private Group replayed() {
        Group other = fresh();
        log.forEach(other::replay);
        return other;
    }

    private Group fresh() {
        return new Group(ID, TestGroup.LIMITS, TestGroups.CONTEXT, new SeparateContexts() {
            @Override
            public ShareContext shares(String groupId) {
                return TestGroups.NO_OTHERS.shares(groupId);
            }

            @Override
            public StreamsContext streams(String groupId) {
                return new StreamsContext(
                        () -> new StreamsSettings(
                                maxSize, 10_000, SESSION_MS, OptionalInt.empty(), delayMs, delayMs, 60_000, copies),
                        () -> topics,
                        TestGroups.NO_LOAD);
            }
        });
    }
}
