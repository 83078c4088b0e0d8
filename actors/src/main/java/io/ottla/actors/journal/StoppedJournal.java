package io.ottla.actors.journal;

import akka.actor.ActorSystem;
import akka.persistence.PersistentRepr;
import akka.serialization.SerializationExtension;
import io.ottla.actors.journal.state.EventStream;
import io.ottla.actors.journal.state.JournalContents;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.Payload;
import io.ottla.actors.journal.state.StateRange;
import io.ottla.actors.journal.state.StoredJournal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one persistent actor has in a folder that no voter has opened. It includes entries that are not committed.
 *
 * @param voters the newest voters that the folder knows of
 * @param stored the actor's newest saved state, if any, and then its later events; nothing on a node that is no voter
 */
public record StoppedJournal(KnownVoters voters, List<Object> stored) {
    private static final StateRange ALL = new StateRange(0, Long.MAX_VALUE, 0, Long.MAX_VALUE);

    /** Reads the folder and changes nothing. A damaged journal counts as empty; the voter deals with it when it opens. */
    public static StoppedJournal read(Path folder, String persistenceId, ActorSystem system) {
        try (VoterStore store = VoterStore.read(folder)) {
            StoredJournal journal = store.stored();
            JournalContents contents = JournalContents.of(journal.base());
            journal.entries().forEach(entry -> contents.apply(entry.payload()));
            return new StoppedJournal(
                    QuorumFolder.newestVoters(folder, journal),
                    contents.stream(persistenceId)
                            .map(stream -> decode(stream, system))
                            .orElse(List.of()));
        } catch (JournalDamagedException damaged) {
            return new StoppedJournal(QuorumFolder.newestVoters(folder), List.of());
        }
    }

    private static List<Object> decode(EventStream stream, ActorSystem system) {
        List<Object> stored = new ArrayList<>();
        Optional<Payload.StateSaved> newest = stream.states(ALL).stream().findFirst();
        newest.ifPresent(
                state -> stored.add(new StateCodec(system).decode(state).snapshot()));
        long from = newest.map(Payload.StateSaved::sequenceNr).orElse(0L) + 1;
        for (byte[] event : stream.replay(from, Long.MAX_VALUE, Long.MAX_VALUE)) {
            stored.add(SerializationExtension.get(system)
                    .deserialize(event, PersistentRepr.class)
                    .get()
                    .payload());
        }
        return stored;
    }
}
