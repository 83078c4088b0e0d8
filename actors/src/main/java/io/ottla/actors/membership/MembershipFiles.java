package io.ottla.actors.membership;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.ottla.actors.journal.DurableFile;
import io.ottla.actors.journal.QuorumFolder;
import io.ottla.actors.membership.state.Grants;
import io.ottla.actors.membership.state.Proposal;
import io.ottla.actors.remote.NodeAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The membership's JSON files in the quorum folder: {@code bootstrap.json} (the folder's id, its proposal and whether
 * that is valid), {@code members.json} (the last known addresses of other nodes), {@code grant.json} (the node that
 * it allowed to begin) and {@code rivals.json} (why a recovery must not take effect). Each write replaces the file atomically and blocks until it is durable.
 */
final class MembershipFiles {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipFiles.class);

    private final ObjectMapper json = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();
    private final Path folder;

    MembershipFiles(Path folder) {
        this.folder = folder;
    }

    /**
     * The folder's part in beginning a cluster.
     *
     * @param directoryId the folder's id
     * @param proposal the proposal it holds
     * @param valid whether that is known to be valid
     */
    record Bootstrapped(UUID directoryId, Optional<Proposal> proposal, boolean valid) {
        Bootstrapped holding(Proposal other) {
            return new Bootstrapped(directoryId, Optional.of(other), false);
        }

        Bootstrapped founding(Proposal agreed) {
            return new Bootstrapped(directoryId, Optional.of(agreed), true);
        }
    }

    /**
     * Everything that is there.
     *
     * @param members where other nodes were when this one last ran
     * @param grantedTo whom it granted so lately that the grant may still bind
     */
    record Stored(
            Bootstrapped bootstrapped,
            List<NodeAddress> members,
            Optional<NodeAddress> grantedTo,
            Optional<Rivals> rivals) {}

    /**
     * Other voters have run after a recovery, so they may have newer metadata.
     *
     * @param epoch the journal epoch that the recovery began
     */
    record Rivals(long epoch, String refusal) {}

    private record Members(List<NodeAddress> addresses) {}

    private record LastGrant(NodeAddress to, long atEpochMs) {}

    /** What is there; for a new folder an id is drawn, and is on disk before anyone is told of it. */
    Stored read(long nowEpochMs) {
        return new Stored(
                bootstrapped(),
                members(),
                grantedWithin(Grants.BINDS_MS, nowEpochMs),
                load("rivals.json", Rivals.class));
    }

    private Bootstrapped bootstrapped() {
        return load("bootstrap.json", Bootstrapped.class).orElseGet(() -> {
            Bootstrapped fresh = new Bootstrapped(UUID.randomUUID(), Optional.empty(), false);
            save(fresh);
            return fresh;
        });
    }

    void save(Bootstrapped bootstrapped) {
        write("bootstrap.json", bootstrapped);
    }

    /** The addresses only help to find the cluster, and are written anew once it is found. */
    List<NodeAddress> members() {
        try {
            return load("members.json", Members.class).map(Members::addresses).orElse(List.of());
        } catch (UncheckedIOException damaged) {
            LOG.warn("ignoring the damaged file {}", folder.resolve("members.json"));
            return List.of();
        }
    }

    void saveMembers(List<NodeAddress> addresses) {
        write("members.json", new Members(addresses));
    }

    /** A clock that was set back counts as lately. A file that is too old to bind is not read, so its damage stops nothing. */
    private Optional<NodeAddress> grantedWithin(long bindsMs, long nowEpochMs) {
        if (nowEpochMs - folder.resolve("grant.json").toFile().lastModified() > 2 * bindsMs) {
            return Optional.empty();
        }
        return load("grant.json", LastGrant.class)
                .filter(grant -> nowEpochMs - grant.atEpochMs() < bindsMs)
                .map(LastGrant::to);
    }

    void saveGrant(NodeAddress to, long nowEpochMs) {
        write("grant.json", new LastGrant(to, nowEpochMs));
    }

    void save(Rivals rivals) {
        write("rivals.json", rivals);
    }

    private <T> Optional<T> load(String name, Class<T> type) {
        Path file = folder.resolve(name);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(json.readValue(file.toFile(), type));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ". " + QuorumFolder.REMEDY, e);
        }
    }

    private void write(String name, Object content) {
        try {
            Files.createDirectories(folder);
            DurableFile.replace(folder.resolve(name), ByteBuffer.wrap(json.writeValueAsBytes(content)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + folder.resolve(name), e);
        }
    }
}
