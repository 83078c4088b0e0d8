package io.ottla.actors.journal;

import io.ottla.actors.journal.state.DiskWrite;
import io.ottla.actors.journal.state.Entry;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.Payload;
import io.ottla.actors.journal.state.StoredJournal;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.journal.state.WriterId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * Makes one stopped voter the only voter after the permanent loss of a majority. The operator thereby overrides safety
 * rule Q4: entries held only by the lost voters are lost.
 */
public final class QuorumRecovery {

    private QuorumRecovery() {}

    /**
     * A journal before its recovery.
     *
     * @param voters the ids of the voting nodes
     * @param lastEpoch the epoch of its last entry
     * @param lastIndex the index of its last entry
     */
    public record Found(List<Integer> voters, long lastEpoch, long lastIndex) {}

    /**
     * Reads the journal in a folder that no node uses.
     *
     * @param execute whether to make it the only voter
     * @throws IllegalArgumentException if the folder belongs to no voter
     * @throws JournalDamagedException if it is damaged
     */
    public static Found run(Path folder, boolean execute) throws IOException {
        try (VoterStore store = execute ? VoterStore.open(folder) : VoterStore.read(folder)) {
            StoredJournal stored = store.stored();
            KnownVoters known = QuorumFolder.newestVoters(folder, stored);
            VoterAt own = known.voters().stream()
                    .filter(voter -> voter.directoryId().equals(stored.directoryId()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "this node is no voter, so it has no copy of the metadata: use one of the nodes "
                                    + ids(known)));
            long lastIndex = stored.base().index() + stored.entries().size();
            long lastEpoch = stored.entries().stream()
                    .mapToLong(Entry::epoch)
                    .max()
                    .orElse(stored.base().epoch());
            if (execute) {
                long epoch = Math.max(stored.promised().epoch(), known.epoch()) + WriterId.RECOVERY_STEP;
                Entry change = new Entry(lastIndex + 1, epoch, new Payload.VotersChanged(List.of(own)));
                store.write(new DiskWrite.KeepPromise(new WriterId(epoch, UUID.randomUUID())));
                store.write(new DiskWrite.AppendEntries(List.of(change), stored.commitIndex()));
                VotersFile.save(
                        folder.resolve(QuorumFolder.KNOWN_VOTERS),
                        new KnownVoters(epoch, change.index(), List.of(own)));
            }
            return new Found(ids(known), lastEpoch, lastIndex);
        }
    }

    private static List<Integer> ids(KnownVoters known) {
        return known.voters().stream().map(VoterAt::nodeId).sorted().toList();
    }
}
