package io.ottla.parts;

import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Finds a wrong record before it shares a batch with good ones, which its leader would refuse with it. Thread-safe. */
public final class ContractPreview implements AutoCloseable {
    private static final Judge NONE = (principal, client, record) -> Optional.empty();

    private volatile Judge judge = NONE;

    /** Applies data contracts. */
    public interface Judge {
        /** Why the topic refuses the record, which is counted. Empty if it passes, or if only its leader can tell. May block. */
        Optional<String> refusal(String principal, String client, ProducerRecord<byte[], byte[]> record);
    }

    private ContractPreview() {}

    /** The node's instance. */
    public static ContractPreview of(PartContext node) {
        return node.shared(ContractPreview.class, ContractPreview::new);
    }

    /** Until this call, all is left to the leaders. */
    public void use(Judge ofNode) {
        judge = ofNode;
    }

    /** As {@link Judge#refusal}. */
    public Optional<String> refusal(String principal, String client, ProducerRecord<byte[], byte[]> record) {
        return judge.refusal(principal, client, record);
    }

    @Override
    public void close() {
        judge = NONE;
    }
}
