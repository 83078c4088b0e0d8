package io.ottla.server.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEventsCodec;
import io.ottla.server.address.HostAndPort;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.Uuid;

/**
 * Initialises slow libraries on a second core while the main thread reads the command line and the settings. The node needs
 * them later and finds them ready.
 */
final class Preload {
    private Preload() {}

    /** Starts the thread if the command runs a node. */
    static void startFor(String[] arguments) {
        if (arguments.length > 0 && (arguments[0].equals("dev") || arguments[0].equals("start"))) {
            Thread thread = new Thread(Preload::initialise, "ottla-preload");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Nothing here may log, and nothing may touch Scala objects: their cyclic initialisers can deadlock two threads. */
    private static void initialise() {
        ConfigFactory.defaultReference(Preload.class.getClassLoader());
        new ObjectMapper().writerFor(HostAndPort.class);
        try {
            SSLContext.getInstance("TLS");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
        MetadataEventsCodec.decode(MetadataEventsCodec.encode(List.of(
                new MetadataEvent.ControllerElected(0, 0),
                new MetadataEvent.BrokerUnfenced(0),
                new MetadataEvent.TopicCreated("preload", Uuid.ZERO_UUID, 1, List.of(List.of(0))),
                new MetadataEvent.ProducerIdsAllocated(0))));
    }
}
