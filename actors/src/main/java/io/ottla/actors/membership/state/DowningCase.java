package io.ottla.actors.membership.state;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongUnaryOperator;

/**
 * A member that this node cannot reach, and what the voters say about it (safety rule M3): it goes only when a majority of the
 * newest voters had no answer from it either.
 *
 * <p>Not thread-safe. Times are milliseconds of a clock that never goes back.
 */
public final class DowningCase {
    /** What a voter was asked longer ago does not count: words about different moments are no majority. */
    static final long FRESH_MS = 2_000;

    /** How often the voters are asked. */
    public static final long ASK_EVERY_MS = 1_000;

    private final MemberAt subject;
    private final Map<VoterId, Word> words = new HashMap<>();
    private final LongUnaryOperator stretch;
    /** The newest is the first. */
    private final Deque<Question> questions = new ArrayDeque<>();

    private KnownVoters newest;

    /** Begins with the newest voters that this node knows of. {@code stretch} turns a default wait into this node's. */
    public DowningCase(MemberAt subject, KnownVoters voters, LongUnaryOperator stretch) {
        this.subject = subject;
        this.newest = voters;
        this.stretch = stretch;
    }

    /** How a case stands. */
    public enum Finding {
        /** Too few voters have been heard. */
        OPEN,
        /** A majority had no answer from the member: it is downed. */
        GONE,
        /** So many voters reach it that no majority can miss it. */
        REACHED_BY_OTHERS
    }

    private record VoterId(int nodeId, UUID directoryId) {
        static VoterId of(VoterAt voter) {
            return new VoterId(voter.nodeId(), voter.directoryId());
        }
    }

    private record Question(long ask, long askedAtMs) {}

    private record Word(boolean answered, long askedAtMs) {}

    /** Whom it is about. */
    public MemberAt subject() {
        return subject;
    }

    /** Who is to be asked. */
    public List<VoterAt> voters() {
        return newest.voters();
    }

    /** The voters are asked now; each question has a number of its own. */
    public void asks(long ask, long nowMs) {
        questions.addFirst(new Question(ask, nowMs));
        while (questions.size() > 1 + Math.ceil(stretch.applyAsLong(ASK_EVERY_MS) / (double) ASK_EVERY_MS)) {
            questions.removeLast();
        }
    }

    /** When the voters were asked last; long ago, if they never were. */
    public long askedAtMs() {
        return questions.isEmpty() ? Long.MIN_VALUE / 2 : questions.getFirst().askedAtMs();
    }

    /**
     * A voter says whether the member answered it. By default only the last two questions count: what was asked long ago may be answered when a cut
     * has healed, and says nothing of now.
     *
     * @param known the newest voters that the asked one knows of
     */
    public void said(long ask, int nodeId, UUID directoryId, boolean answered, KnownVoters known) {
        // Whoever is at a voter's address now may be of another cluster, with other voters (safety rule M9).
        if (newest.include(nodeId, directoryId) && known.isNewerThan(newest)) {
            newest = known;
        }
        for (Question question : questions) {
            if (question.ask() == ask) {
                Word word = new Word(answered, question.askedAtMs());
                words.merge(
                        new VoterId(nodeId, directoryId),
                        word,
                        (earlier, later) -> later.askedAtMs() < earlier.askedAtMs() ? earlier : later);
            }
        }
    }

    /** How the case stands now. */
    public Finding finding(long nowMs) {
        words.values().removeIf(word -> nowMs - word.askedAtMs() > stretch.applyAsLong(FRESH_MS));
        int missed = 0;
        int reached = 0;
        for (VoterAt voter : newest.voters()) {
            Word word = words.get(VoterId.of(voter));
            missed += word != null && !word.answered() ? 1 : 0;
            reached += word != null && word.answered() ? 1 : 0;
        }
        if (missed >= newest.majority()) {
            return Finding.GONE;
        }
        // A member that is a voter cannot be asked across the cut. If it answers another voter, it would not miss
        // itself.
        if (reached > 0
                && newest.voters().stream()
                        .anyMatch(voter ->
                                voter.address().equals(subject.address()) && !words.containsKey(VoterId.of(voter)))) {
            reached++;
        }
        return newest.voters().size() - reached < newest.majority() ? Finding.REACHED_BY_OTHERS : Finding.OPEN;
    }
}
