package io.ottla.coordinators.group.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.simulation.Seeds;
import io.ottla.coordinators.group.state.streams.StreamsAnswer;
import io.ottla.coordinators.group.state.streams.StreamsDescription;
import io.ottla.coordinators.group.state.streams.StreamsHeartbeat;
import io.ottla.coordinators.group.state.streams.StreamsSettings;
import io.ottla.coordinators.group.state.streams.Tasks;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Threads of several processes join, leave, crash, lose answers and take their time, while the coordinator fails over, the log refuses
 * writes and settings change, all from one seed. Run one seed with {@code -Dseed=}.
 */
class StreamsGroupSimulation {
    private static final int STEPS = 600;
    private static final int PROCESSES = 4;

    private final TestStreamsGroup app = new TestStreamsGroup();
    private final List<Member> members = new ArrayList<>();
    private int ids;

    /** Behaves as Kafka's client: it reports its tasks only when they have changed, or after a failure. */
    private final class Member {
        final String id = "m" + ids++;
        final String process;
        final Optional<String> instance;
        final boolean reports;
        int epoch;
        Tasks owned = Tasks.NONE;
        Tasks told = Tasks.NONE;
        Optional<Tasks> reported = Optional.empty();

        Member(String process, Optional<String> instance, boolean reports) {
            this.process = process;
            this.instance = instance;
            this.reports = reports;
        }

        TestStreamsGroup.Beat beat(int with) {
            return app.beat(id, with).with(beat -> {
                beat.process = process;
                beat.instance = instance;
            });
        }

        void heartbeat(boolean lost, boolean caughtUp) {
            TestStreamsGroup.Beat beat = beat(epoch);
            if (!reported.equals(Optional.of(owned))) {
                beat.owning(owned);
            }
            if (reports) {
                beat.offsets = Optional.of(
                        owned.all().collect(Collectors.toMap(task -> task, task -> caughtUp ? 1_000L : 0L)));
                beat.ends = Optional.of(owned.all().collect(Collectors.toMap(task -> task, task -> 1_000L)));
            }
            StreamsAnswer answer = beat.send();
            reported = Optional.empty();
            if (!lost && answer instanceof StreamsAnswer.Accepted accepted) {
                reported = Optional.of(owned);
                epoch = accepted.memberEpoch();
                told = accepted.tasks().orElse(told);
            } else if (!lost
                    && answer instanceof StreamsAnswer.Refused refused
                    && refused.reason().error() != Errors.NOT_COORDINATOR) {
                epoch = 0;
                owned = Tasks.NONE;
                told = Tasks.NONE;
            }
        }
    }

    static LongStream seeds() {
        String seed = System.getProperty("seed");
        return seed == null ? Seeds.of(100) : LongStream.of(Long.parseLong(seed));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void holdsItsInvariants(long seed) {
        Random random = new Random(seed);
        int partitions = 1 + random.nextInt(8);
        app.topics =
                app.topics.with("lines", partitions).with("words", partitions).with("log", partitions);
        app.delayMs = random.nextInt(2) * 500;
        for (int step = 0; step < STEPS; step++) {
            app.logAnswers = random.nextInt(20) == 0 ? Errors.NOT_COORDINATOR : Errors.NONE;
            step(random);
            assertExclusive();
        }
        app.logAnswers = Errors.NONE;
        members.add(new Member("p0", Optional.empty(), true));
        settle();
        assertConverged(partitions);
    }

    private void step(Random random) {
        int dice = random.nextInt(100);
        if (members.isEmpty() || (dice < 4 && members.size() < 8)) {
            Optional<String> instance = Optional.of("i" + ids).filter(name -> random.nextInt(3) == 0);
            members.add(new Member("p" + random.nextInt(PROCESSES), instance, random.nextInt(4) > 0));
            return;
        }
        Member member = members.get(random.nextInt(members.size()));
        if (dice < 7) {
            stop(member, random);
        } else if (dice < 9) {
            List<Object> before = stored();
            app.failOver();
            assertThat(stored()).as("a replay gives the same group").isEqualTo(before);
            members.forEach(each -> each.reported = Optional.empty());
        } else if (dice < 10) {
            app.copies = new StreamsSettings.Copies(random.nextInt(3), random.nextInt(3), 100, List.of());
        } else if (dice < 25) {
            app.pass(random.nextInt(1_000));
        } else {
            member.heartbeat(random.nextInt(10) == 0, random.nextInt(5) == 0);
            if (random.nextInt(3) > 0) {
                member.owned = member.told;
            }
        }
    }

    private void stop(Member member, Random random) {
        members.remove(member);
        if (member.instance.isPresent() && random.nextBoolean()) {
            member.beat(StreamsHeartbeat.LEAVE_FOR_A_WHILE).send();
            members.add(new Member("p" + random.nextInt(PROCESSES), member.instance, member.reports));
        } else if (random.nextBoolean()) {
            member.beat(StreamsHeartbeat.LEAVE).send();
        }
    }

    private List<Object> stored() {
        StreamsDescription group = app.describe();
        return List.of(
                group.state(),
                group.epoch(),
                group.targetEpoch(),
                group.topology(),
                group.members().stream()
                        .map(member -> List.of(member.id(), member.traits(), member.current(), member.target()))
                        .toList());
    }

    /** A member that the group has removed is fenced by its commits, so it does not count. */
    private void assertExclusive() {
        Set<String> known = app.describe().members().stream()
                .map(StreamsDescription.Member::id)
                .collect(Collectors.toSet());
        List<Member> live =
                members.stream().filter(member -> known.contains(member.id)).toList();
        assertThat(live.stream().flatMap(member -> member.owned.active().stream()))
                .as("a task is active on one member at most")
                .doesNotHaveDuplicates();
        assertThat(live.stream().flatMap(member -> member.owned.all().map(task -> member.process + " " + task)))
                .as("a process has a task once at most")
                .doesNotHaveDuplicates();
    }

    private void settle() {
        for (int round = 0; round < 100; round++) {
            for (Member member : members) {
                member.heartbeat(false, true);
                member.owned = member.told;
                assertExclusive();
            }
            app.pass(1_000);
        }
    }

    private void assertConverged(int partitions) {
        assertThat(app.group.state()).isEqualTo("Stable");
        assertThat(app.group.size()).isEqualTo(members.size());
        IntSummaryStatistics active = members.stream()
                .mapToInt(member -> member.owned.active().size())
                .summaryStatistics();
        assertThat(active.getSum()).isEqualTo(2L * partitions);
        assertThat(active.getMax() - active.getMin()).isLessThanOrEqualTo(1);
        long processes =
                members.stream().map(member -> member.process).distinct().count();
        assertThat(members.stream()
                        .mapToLong(member -> member.owned.standby().size())
                        .sum())
                .isEqualTo(partitions * Math.min(app.copies.standbys(), processes - 1));
        assertThat(members).allMatch(member -> member.owned.warmup().isEmpty());
    }
}
