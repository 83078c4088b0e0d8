package io.ottla.connect.node;

import io.ottla.connect.state.Entry;
import io.ottla.connect.state.StoredConnector;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Signs the connectors that a config topic had before its signatures were checked. That happens once: at the raise to level 6, or when
 * Ottla takes the topic over from Kafka's workers. The cluster's metadata remembers it, because no client can change that. Thread-safe.
 *
 * @param topic the config topic
 * @param isForeign whether it is in another cluster, where nodes with other secrets may share it
 */
record Signing(
        ConfigSignatures signatures,
        Admission admission,
        ConnectNode.SignedTopics cluster,
        String topic,
        BooleanSupplier isForeign) {
    /** Signs all connectors if that is due. Blocks. */
    void tend(InternalTopics topics) {
        checkIfSigned(topics);
        if (!isForeign.getAsBoolean() && cluster.maySign() && !cluster.isSigned(topic) && !topics.hasKafkaWorkers()) {
            signAll(topics, true);
            cluster.markSigned(topic);
        }
    }

    /** Signs the owners for the backup, once that has a key. Blocks. */
    void signForBackup(InternalTopics topics) {
        if (!isForeign.getAsBoolean()
                && cluster.isSigned(topic)
                && topics.currentConfigs().connectors().stream().anyMatch(signatures::lacksProofForBackup)) {
            signAll(topics, false);
        }
    }

    /** Begins the checks once any node has signed all connectors, and this one has read that. Blocks. */
    void checkIfSigned(InternalTopics topics) {
        if (!admission.checksSignatures() && !isForeign.getAsBoolean() && cluster.isSigned(topic)) {
            var _ = topics.currentConfigs();
            admission.checkSignatures();
        }
    }

    /**
     * Signs with the cluster's current secret. Each connector that gets a new signature restarts. Blocks.
     *
     * @param takesOver whether what has no valid signature gets one too
     */
    void signAll(InternalTopics topics, boolean takesOver) {
        for (StoredConnector connector : topics.currentConfigs().connectors()) {
            if (!signatures.signedAgain(connector, takesOver).isEmpty()) {
                topics.change(
                        connector.name(),
                        latest -> latest.map(now -> signatures.signedAgain(now, takesOver))
                                .orElse(List.<Entry>of()));
            }
        }
    }
}
