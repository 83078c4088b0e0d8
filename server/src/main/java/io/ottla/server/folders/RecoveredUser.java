package io.ottla.server.folders;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.journal.DurableFile;
import io.ottla.actors.metadata.security.FirstUser;
import io.ottla.actors.remote.Cbor;
import io.ottla.limits.logging.AuditLog;
import io.ottla.server.lifecycle.Awaits;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The credentials that {@code ottla user recover} has left in the journal's folder. The node sends them to the controller like any
 * other change of a password, so the other nodes need not stop.
 */
public final class RecoveredUser {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveredUser.class);
    private static final String FILE = "recovered-user";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Path journal;
    private final Path file;
    private final FirstUser user;

    private RecoveredUser(Path journal, FirstUser user) {
        this.journal = journal;
        this.file = journal.resolve(FILE);
        this.user = user;
    }

    static RecoveredUser write(Path journal, FirstUser user) throws IOException {
        Path file = journal.resolve(FILE);
        DurableFile.replace(file, ByteBuffer.wrap(Cbor.mapper().writeValueAsBytes(user)));
        return new RecoveredUser(journal, user);
    }

    /**
     * The user who waits in this folder, if any.
     *
     * @throws StartFailure if the file cannot be read
     */
    public static Optional<RecoveredUser> find(Path journal) {
        Path file = journal.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new RecoveredUser(journal, Cbor.mapper().readValue(Files.readAllBytes(file), FirstUser.class)));
        } catch (IOException e) {
            throw StartFailure.failed(
                    "cannot read " + file + ": run 'ottla user recover' again, or delete the file", e);
        }
    }

    /** Stores the credentials in the cluster, and deletes the file. After a failure it stays for the next start. Blocks. */
    public void store(ControllerClient controller) {
        Controller.SecurityResult result = Awaits.done(controller
                .alterSecurity(List.of(user.events()), false, TIMEOUT)
                .thenApply(results -> results.get(0))
                .exceptionally(failure -> new Controller.SecurityResult(Errors.REQUEST_TIMED_OUT, failure.toString())));
        AuditLog.answered(
                new AuditLog.Author("operator", "ottla user recover"),
                result.error(),
                () -> new AuditLog.Change("ChangeUser", user.name()));
        if (result.error() != Errors.NONE) {
            LOG.warn(
                    "cannot set the password of {} from {} ({} {}); the next start tries again",
                    user.name(),
                    file,
                    result.error(),
                    result.message());
            return;
        }
        LOG.warn("set the password of {}, as 'ottla user recover' has asked", user.name());
        try {
            Files.delete(file);
            Disk.real().syncDirectory(journal);
        } catch (IOException e) {
            LOG.warn(
                    "cannot delete {} ({}): delete it, or the next start sets that password again", file, e.toString());
        }
    }
}
