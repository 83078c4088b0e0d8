package io.ottla.coordinators.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.reply.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private static final long PATIENCE_MS = 5_000;

    private final List<Turns.Write> log = new ArrayList<>();
    private final List<RuntimeException> failures = new ArrayList<>();
    private final Notes notes = new Notes();
    private final Turns turns = new Turns(notes, new LogOfTest(), PATIENCE_MS);
    private boolean hasMemory = true;

    @Test
    void tellsWhoWaitsForAWriteToTryAgainAndTakesItAllTheSame() {
        List<Errors> answers = note(1);

        turns.timePassed(at(PATIENCE_MS - 1));
        assertThat(answers).isEmpty();
        turns.timePassed(at(PATIENCE_MS));
        turns.committed(log.get(0).writeId(), at(PATIENCE_MS + 1));

        assertThat(answers).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(notes.numbers).containsExactly(1);
    }

    @Test
    void tellsWhoWaitsForItsTurnToTryAgain() {
        note(1);
        List<Errors> second = note(2);
        assertThat(turns.nextDeadlineMs()).isEqualTo(PATIENCE_MS);

        turns.timePassed(at(PATIENCE_MS));
        turns.committed(log.get(0).writeId(), at(PATIENCE_MS + 1));

        assertThat(second).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(log).hasSize(1);
        assertThat(turns.isIdle()).isTrue();
    }

    @Test
    void recordsWithoutMemoryAreNotWritten() {
        hasMemory = false;
        assertThat(note(1)).containsExactly(Errors.POLICY_VIOLATION);
        assertThat(log).isEmpty();

        hasMemory = true;
        note(2);
        assertThat(log).hasSize(1);
    }

    @Test
    void aDecisionThatThrowsFailsAlone() {
        List<Errors> faulty = ask(() -> {
            throw new IllegalStateException("a fault");
        });
        List<Errors> next = note(1);
        turns.committed(log.get(0).writeId(), at(0));

        assertThat(faulty).containsExactly(Errors.UNKNOWN_SERVER_ERROR);
        assertThat(next).containsExactly(Errors.NONE);
        assertThat(failures).hasSize(1);
    }

    @Test
    void tellsAnEntityThatThrowsOfTheTimeLessAndLessOften() {
        notes.deadlineMs = 10;

        turns.timePassed(at(10));
        assertThat(turns.nextDeadlineMs()).isEqualTo(1_010);
        turns.timePassed(at(1_009));
        assertThat(failures).hasSize(1);
        turns.timePassed(at(1_010));

        assertThat(turns.nextDeadlineMs()).isEqualTo(3_010);
        assertThat(failures).hasSize(2);
    }

    @Test
    void writesWhatIsSeparateInPartsAndAnswersWhenAllAreCommitted() {
        List<Errors> answers = noteSeparately(45);
        assertThat(log).extracting(write -> write.records().size()).containsExactly(20, 20, 5, 1);

        for (Turns.Write write : List.copyOf(log)) {
            assertThat(answers).isEmpty();
            turns.committed(write.writeId(), at(0));
        }

        assertThat(answers).containsExactly(Errors.NONE);
        assertThat(notes.numbers).hasSize(46);
    }

    @Test
    void refusesTheAnswerWhenOneOfTheSeparatePartsIsRefused() {
        List<Errors> answers = noteSeparately(30);

        turns.refused(log.get(0).writeId(), Errors.COORDINATOR_NOT_AVAILABLE, at(0));
        turns.committed(log.get(1).writeId(), at(0));
        assertThat(answers).isEmpty();
        turns.committed(log.get(2).writeId(), at(0));

        assertThat(answers).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(notes.numbers).hasSize(11);
    }

    private List<Errors> note(int number) {
        List<Errors> answers = new ArrayList<>();
        turns.execute(
                new Ask(
                        () -> {
                            Outcome.Builder out = new Outcome.Builder();
                            out.write(new Noted(number));
                            out.answer(answers::add, Errors.NONE, error -> error);
                            return out.build();
                        },
                        answers::add),
                at(0));
        return answers;
    }

    private List<Errors> noteSeparately(int separate) {
        List<Errors> answers = new ArrayList<>();
        turns.execute(
                new Ask(
                        () -> {
                            Outcome.Builder out = new Outcome.Builder();
                            out.write(new Noted(separate));
                            IntStream.range(0, separate).forEach(number -> out.writeSeparately(new Noted(number)));
                            out.answer(answers::add, Errors.NONE, error -> error);
                            return out.build();
                        },
                        answers::add),
                at(0));
        return answers;
    }

    private List<Errors> ask(Supplier<Outcome> decision) {
        List<Errors> answers = new ArrayList<>();
        turns.execute(new Ask(decision, answers::add), at(0));
        return answers;
    }

    private static Moment at(long ms) {
        return new Moment(1_700_000_000_000L + ms, ms);
    }

    private record Noted(int number) implements CoordinatorRecord {
        @Override
        public String entityId() {
            return "notes";
        }
    }

    private record Ask(Supplier<Outcome> decision, Reply<Errors> reply) implements CoordinatorCommand {
        @Override
        public String entityId() {
            return "notes";
        }

        @Override
        public void refuse(Errors error) {
            reply.complete(error);
        }
    }

    private record Listing(String id, boolean visible) implements EntityListing {}

    /** Remembers the numbers that are committed, decides what it is asked, and cannot stand being told of the time. */
    private static final class Notes implements Entity {
        private final List<Integer> numbers = new ArrayList<>();
        private long deadlineMs = Long.MAX_VALUE;

        @Override
        public String id() {
            return "notes";
        }

        @Override
        public Outcome decide(CoordinatorCommand command, Moment now) {
            return ((Ask) command).decision().get();
        }

        @Override
        public Outcome onTime(Moment now) {
            throw new IllegalStateException("told of the time");
        }

        @Override
        public long nextDeadlineMs() {
            return deadlineMs;
        }

        @Override
        public void start(Moment now) {}

        @Override
        public void replay(CoordinatorRecord record) {
            numbers.add(((Noted) record).number());
        }

        @Override
        public Outcome onRefused(Outcome outcome, Moment now) {
            return Outcome.NOTHING;
        }

        @Override
        public List<Answer<?>> abandon(Errors error) {
            return List.of();
        }

        @Override
        public boolean isVacant() {
            return numbers.isEmpty();
        }

        @Override
        public EntityListing listing() {
            return new Listing("notes", true);
        }
    }

    private final class LogOfTest implements Turns.Host {
        @Override
        public void append(Turns.Write write) {
            log.add(write);
        }

        @Override
        public Errors admit(List<CoordinatorRecord> records) {
            return hasMemory ? Errors.NONE : Errors.POLICY_VIOLATION;
        }

        @Override
        public void beforeAnswers() {}

        @Override
        public void failed(RuntimeException failure) {
            failures.add(failure);
        }
    }
}
