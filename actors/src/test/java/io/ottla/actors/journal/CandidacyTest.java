package io.ottla.actors.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.Snapshot;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.journal.state.VoterReply;
import io.ottla.actors.journal.state.VoterRequest;
import io.ottla.actors.journal.state.WriterId;
import io.ottla.actors.journal.state.WriterLimits;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A takeover whose voters and clock are played by the test. */
class CandidacyTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final NodeAddress HERE = new NodeAddress("localhost", 0);
    private static final VoterReply DISK_FULL = new VoterReply.Broken(new UUID(0, 0), "the disk is full");

    private final TestInbox<VoterActor.Command> requests = TestInbox.create();
    private final CompletableFuture<JournalSession> done = new CompletableFuture<>();

    @AfterAll
    static void shutDown() {
        KIT.shutdownTestKit();
    }

    @Test
    void twoOfThreeVotersSufficeWhileTheThirdHasAFullDisk() {
        Candidacy candidacy = candidacy(3);
        candidacy.onReply(DISK_FULL, 0);
        WriterId writer = collectPromises(candidacy);
        candidacy.onReply(log(writer), 0);
        candidacy.onReply(DISK_FULL, 0);
        candidacy.onReply(new VoterReply.Appended(new UUID(0, 2), writer, 1, 1), 0);
        candidacy.onReply(new VoterReply.Appended(new UUID(0, 3), writer, 1, 1), 0);

        assertThat(done).isNotDone();
        assertThat(candidacy.opened()).isPresent();
    }

    @Test
    void failsAtOnceWhenTheOnlyVoterHasAFullDisk() {
        candidacy(1).onReply(DISK_FULL, 0);

        assertThat(done).isCompletedExceptionally();
    }

    @Test
    void timesOutOnlyWhenThePartsOfALargeLogStopArriving() {
        Candidacy candidacy = candidacy(3);
        collectPromises(candidacy);
        for (long nowMs = 0; nowMs <= 60_000; nowMs += 1_000) {
            candidacy.tick(nowMs);
            candidacy.onPart(nowMs);
        }
        assertThat(done).isNotDone();
        assertThat(sent(VoterRequest.Read.class)).hasSize(1);

        candidacy.tick(66_000);

        assertThat(done).isCompletedExceptionally();
    }

    private Candidacy candidacy(int voters) {
        VoterRoutes routes = new VoterRoutes(
                KIT.system().classicSystem(),
                HERE,
                requests.getRef(),
                TestInbox.<WriterActor.Command>create().getRef());
        return new Candidacy(
                done,
                routes,
                voters(voters),
                new WriterLimits(500, 1_000, 1_000, 1_000),
                new Random(1),
                Candidacy.VOTE_TIMEOUT_MS,
                0);
    }

    private WriterId collectPromises(Candidacy candidacy) {
        candidacy.tick(0);
        WriterId writer = sent(VoterRequest.Promise.class).get(0).writer();
        candidacy.onReply(new VoterReply.Promised(new UUID(0, 2), writer, 0, 0, 0, voters(3)), 0);
        candidacy.onReply(new VoterReply.Promised(new UUID(0, 3), writer, 0, 0, 0, voters(3)), 0);
        return writer;
    }

    private <T> List<T> sent(Class<T> kind) {
        return requests.getAllReceived().stream()
                .map(command -> ((VoterActor.Ask) command).request())
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private static VoterReply log(WriterId writer) {
        return new VoterReply.LogRead(new UUID(0, 2), writer, Snapshot.beginning(voters(3)), List.of());
    }

    /** All have this node's address, so that one inbox gets every request. */
    private static KnownVoters voters(int count) {
        return new KnownVoters(
                0,
                0,
                IntStream.rangeClosed(1, count)
                        .mapToObj(id -> new VoterAt(id, new UUID(0, id), HERE))
                        .toList());
    }
}
