package io.ottla.actors.journal;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.remote.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The latest voter set known to this folder, as text: {@code epoch index checksum}, then {@code node directory host port} for
 * each voter. Non-voters use it to find the voters. In a new cluster it holds the initial voters.
 */
final class VotersFile {
    private VotersFile() {}

    /** The voters in this file, if there is one. */
    static Optional<KnownVoters> load(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8);
            String[] first = lines.get(0).split(" ", -1);
            List<VoterAt> voters = lines.stream().skip(1).map(VotersFile::voter).toList();
            KnownVoters known = new KnownVoters(Long.parseLong(first[0]), Long.parseLong(first[1]), voters);
            if (first.length > 2) {
                TextChecksum.require(text(known, ""), first[2]);
            }
            return Optional.of(known);
        } catch (AccessDeniedException denied) {
            throw new UncheckedIOException("cannot read the list of voters in " + file, denied);
        } catch (IOException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new JournalDamagedException("the list of voters in " + file + " is unreadable (" + e.getMessage()
                    + "). " + QuorumFolder.REMEDY);
        }
    }

    /** Keeps the voters: on disk when this returns, the old ones until then. */
    static void save(Path file, KnownVoters known) {
        String text = text(known, " " + TextChecksum.of(text(known, "")));
        try {
            DurableFile.replace(file, StandardCharsets.UTF_8.encode(text));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the list of voters to " + file, e);
        }
    }

    private static String text(KnownVoters known, String checksum) {
        return known.voters().stream()
                .map(voter -> voter.nodeId() + " " + voter.directoryId() + " "
                        + voter.address().host() + " " + voter.address().port() + "\n")
                .collect(Collectors.joining("", known.epoch() + " " + known.index() + checksum + "\n", ""));
    }

    private static VoterAt voter(String line) {
        String[] words = line.split(" ", -1);
        return new VoterAt(
                Integer.parseInt(words[0]),
                UUID.fromString(words[1]),
                new NodeAddress(words[2], Integer.parseInt(words[3])));
    }
}
