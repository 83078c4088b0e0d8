package io.ottla.server.certificates;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.LogDirNames;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;

/** Finds the certificate that identifies this node to the others. Failures are {@link StartFailure}s. */
public final class NodeCertificate {
    static final String FOLDER = "ottla.cluster.certificates";
    private static final String TOKEN_FILE = "ottla.cluster.join.token.file";

    private NodeCertificate() {}

    public static Optional<Path> folder(BrokerSettings settings) {
        return settings.findString(FOLDER).map(name -> Path.of(name).toAbsolutePath());
    }

    /** The cluster's CA file, if a listener with these settings presents the node certificate. */
    public static Optional<Path> authorityOf(BrokerSettings listener) {
        Optional<Path> keys = listener.findString("ssl.keystore.location")
                .map(name -> Path.of(name).toAbsolutePath().normalize());
        return folder(listener)
                .filter(folder -> keys.equals(
                        Optional.of(folder.resolve(ClusterTls.NODE_FILE).normalize())))
                .map(folder -> folder.resolve(ClusterTls.CA_FILE));
    }

    /** Redeems the join token, if there is one and the node has no certificate yet. */
    public static void fetchIfInvited(BrokerSettings settings) {
        Optional<String> tokenFile = settings.findString(TOKEN_FILE);
        if (tokenFile.isEmpty()) {
            return;
        }
        Path folder = folder(settings)
                .orElseThrow(
                        () -> StartFailure.usage(TOKEN_FILE + " needs a folder for the certificate: set " + FOLDER));
        if (Files.exists(folder.resolve(ClusterTls.NODE_FILE))) {
            return;
        }
        Path existing = LogDirNames.nearestExisting(folder);
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw StartFailure.usage(existing + " is not a writable folder: change " + FOLDER);
        }
        try {
            JoinToken.parse(TextFiles.read(Path.of(tokenFile.get()))).redeem(folder);
        } catch (IOException e) {
            // The value is not quoted: it may be the token itself.
            throw StartFailure.usage("cannot read " + TOKEN_FILE + ": name a file that holds the token");
        } catch (IllegalArgumentException e) {
            throw StartFailure.failed(String.valueOf(e.getMessage()), e);
        }
    }

    /** Reads the certificate; empty if the cluster runs without certificates. */
    public static Optional<ClusterTls> load(BrokerSettings settings) {
        Optional<Path> folder = folder(settings);
        try {
            return folder.isEmpty() ? Optional.empty() : Optional.of(new ClusterTls(folder.get()));
        } catch (IOException | GeneralSecurityException e) {
            throw StartFailure.usage(FOLDER + "=" + folder.orElseThrow() + " is unusable (" + e
                    + "): copy this node's folder from 'ottla cluster certificates', or set " + TOKEN_FILE);
        }
    }
}
