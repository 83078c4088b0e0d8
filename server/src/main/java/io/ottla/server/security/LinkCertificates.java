package io.ottla.server.security;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.keys.UsedCertificates;
import io.ottla.protocol.Broker;
import io.ottla.protocol.outbound.connection.KafkaConnector;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificates that the settings of links name on this node. Thread-safe. */
public final class LinkCertificates {
    private static final Logger log = LoggerFactory.getLogger(LinkCertificates.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);
    /** Reading may call a config provider, so the stores of an unchanged link are read only once a minute. */
    private static final int LOOKS_PER_READ = 30;

    private final Broker broker;
    private volatile Map<String, Read> byLink = Map.of();
    private long looks;

    private record Read(Map<String, String> settings, UsedCertificates certificates) {}

    private LinkCertificates(Broker broker) {
        this.broker = broker;
    }

    /** Follows the links for as long as the actor system runs. */
    public static LinkCertificates start(ActorSystem<?> system, Broker broker) {
        LinkCertificates links = new LinkCertificates(broker);
        system.scheduler()
                .scheduleWithFixedDelay(
                        LOOK_EVERY,
                        LOOK_EVERY,
                        links::look,
                        system.dispatchers().lookup(DispatcherSelector.blocking()));
        return links;
    }

    /** By the name of the link. */
    Map<String, UsedCertificates> current() {
        Map<String, UsedCertificates> all = new TreeMap<>();
        byLink.forEach((link, read) -> all.put(link, read.certificates()));
        return all;
    }

    private synchronized void look() {
        MetadataImage image = broker.metadata().image();
        boolean due = ++looks % LOOKS_PER_READ == 0;
        Map<String, Read> next = new TreeMap<>();
        for (String link : Links.names(image)) {
            Map<String, String> settings = image.config(Links.resource(link));
            Read known = byLink.getOrDefault(link, new Read(Map.of(), UsedCertificates.NONE));
            next.put(
                    link,
                    due || !known.settings().equals(settings) ? new Read(settings, read(image, link, known)) : known);
        }
        byLink = next;
    }

    private UsedCertificates read(MetadataImage image, String link, Read known) {
        try {
            return KafkaConnector.certificates(
                    LinkSecrets.reveal(image, link, broker.settings().get()));
        } catch (RuntimeException unusable) {
            // The link's status names the cause. A provider's message may quote a secret.
            log.debug(
                    "cannot read the certificates of link {}: {}",
                    link,
                    unusable.getClass().getSimpleName());
            return known.certificates();
        }
    }
}
