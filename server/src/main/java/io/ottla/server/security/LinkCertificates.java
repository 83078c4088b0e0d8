package io.ottla.server.security;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.keys.UsedCertificates;
import io.ottla.protocol.Broker;
import io.ottla.protocol.outbound.connection.KafkaConnector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificates that the settings of links name on this node, and the links whose stores or secrets it cannot read. Thread-safe. */
public final class LinkCertificates {
    private static final Logger log = LoggerFactory.getLogger(LinkCertificates.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);
    /** Reading may call a config provider, so the stores of an unchanged link are read only once a minute. */
    static final int LOOKS_PER_READ = 30;

    private final Supplier<MetadataImage> metadata;
    private final Supplier<BrokerSettings> node;
    private volatile Map<String, Read> byLink = Map.of();
    private long looks;

    private record Read(Map<String, String> settings, UsedCertificates certificates, boolean failed) {}

    LinkCertificates(Supplier<MetadataImage> metadata, Supplier<BrokerSettings> node) {
        this.metadata = metadata;
        this.node = node;
    }

    /** Follows the links for as long as the actor system runs. */
    public static LinkCertificates start(ActorSystem<?> system, Broker broker) {
        LinkCertificates links = new LinkCertificates(broker.metadata()::image, broker.settings());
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

    /** One line for each link that could not be read last time. Its open connections hide that until the node restarts. */
    List<String> problems() {
        return byLink.entrySet().stream()
                .filter(link -> link.getValue().failed())
                .map(link -> "this node cannot read the stores or secrets of link " + link.getKey()
                        + ": repair its files and references, or the link fails here after a restart")
                .toList();
    }

    synchronized void look() {
        MetadataImage image = metadata.get();
        boolean due = ++looks % LOOKS_PER_READ == 0;
        Map<String, Read> next = new TreeMap<>();
        for (String link : Links.names(image)) {
            Map<String, String> settings = image.config(Links.resource(link));
            Read known = byLink.getOrDefault(link, new Read(Map.of(), UsedCertificates.NONE, false));
            next.put(link, due || !known.settings().equals(settings) ? read(image, link, settings, known) : known);
        }
        byLink = next;
    }

    private Read read(MetadataImage image, String link, Map<String, String> settings, Read known) {
        try {
            return new Read(settings, KafkaConnector.certificates(LinkSecrets.reveal(image, link, node.get())), false);
        } catch (RuntimeException unusable) {
            // A provider's message may quote a secret.
            log.debug(
                    "cannot read the certificates of link {}: {}",
                    link,
                    unusable.getClass().getSimpleName());
            return new Read(settings, known.certificates(), true);
        }
    }
}
