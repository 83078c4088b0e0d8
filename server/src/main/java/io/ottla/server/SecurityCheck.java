package io.ottla.server;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.net.PortSecurity;
import io.ottla.server.certificates.NodeCertificate;
import io.ottla.server.certificates.OwnCertificate;
import io.ottla.server.folders.FoundFolders;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import io.ottla.server.options.SecureDefaults;
import io.ottla.server.security.Exposure;
import io.ottla.server.security.HttpAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.utils.Utils;

/** Checks a node's ports, certificates and login settings, so that a bad one stops the node before it creates anything. */
final class SecurityCheck {
    private SecurityCheck() {}

    /** Throws a {@link StartFailure} for the first mistake. */
    static void run(NodeOptions options, BrokerSettings settings) {
        boolean hasPeers = !options.otherNodes().isEmpty() || FoundFolders.havePeers(options.dataDir());
        new Exposure(options, settings).refusal(hasPeers).ifPresent(refusal -> {
            throw StartFailure.usage(refusal);
        });
        if (settings.findString(SecureDefaults.KEY_FILE).isEmpty()) {
            read(settings);
            return;
        }
        try {
            Path trial = Files.createTempDirectory("ottla-certificates");
            try {
                BrokerSettings withTrial = NodeSettings.of(options, trial).broker();
                var _ = OwnCertificate.issue(options, withTrial);
                read(withTrial);
            } finally {
                Utils.delete(trial.toFile());
            }
        } catch (IOException e) {
            throw StartFailure.failed("cannot write to the temporary folder (" + e + "): set java.io.tmpdir", e);
        }
    }

    private static void read(BrokerSettings settings) {
        NodeCertificate.load(settings);
        PortSecurity.load(settings).close();
        HttpAccess.check(settings);
    }
}
