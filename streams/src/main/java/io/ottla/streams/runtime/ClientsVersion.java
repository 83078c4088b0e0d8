package io.ottla.streams.runtime;

import org.apache.kafka.streams.errors.StreamsException;

/** Refuses an old kafka-clients, which a framework's dependency management may have chosen. */
public final class ClientsVersion {
    private ClientsVersion() {}

    /** Throws unless the loader has a kafka-clients that the engine can use. */
    public static void require(ClassLoader loader) {
        try {
            loader.loadClass("org.apache.kafka.clients.consumer.CloseOptions");
        } catch (ClassNotFoundException e) {
            throw new StreamsException(
                    "kafka-clients is too old for Ottla Streams; use 4.3 or newer (with Spring Boot, set kafka.version)",
                    e);
        }
    }
}
