package io.ottla.protocol.outbound.connection;

import io.ottla.keys.ReloadingEngines;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.SslConfigs;

/** The TLS of Kafka clients that present the node certificate. They take changed files only if {@link ClusterTls} would. */
public final class ClusterEngines extends ReloadingEngines {
    /** Kafka's client creates it. */
    public ClusterEngines() {}

    @Override
    protected void checkChangedFiles(Map<String, ?> clientSettings) {
        Path nodeFile = Path.of(String.valueOf(clientSettings.get(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG)));
        var _ = NodeCertificates.readAgain(nodeFile.resolveSibling(""));
    }
}
