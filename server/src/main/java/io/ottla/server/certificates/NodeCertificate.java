package io.ottla.server.certificates;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.SecureDefaults;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;

/** Finds the certificate that identifies this node to the others. Failures are {@link StartFailure}s. */
public final class NodeCertificate {
    private static final String FOLDER = SecureDefaults.CERTIFICATES;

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

    /** Reads the certificate; empty if the cluster runs without certificates. */
    public static Optional<ClusterTls> load(BrokerSettings settings) {
        Optional<Path> folder = folder(settings);
        try {
            return folder.isEmpty() ? Optional.empty() : Optional.of(new ClusterTls(folder.get()));
        } catch (IOException | GeneralSecurityException e) {
            throw StartFailure.usage(FOLDER + "=" + folder.orElseThrow() + " is unusable (" + e
                    + "): copy this node's folder from 'ottla cluster certificates'");
        }
    }
}
