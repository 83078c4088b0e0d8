package io.ottla.actors.metadata;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityReplay;
import io.ottla.actors.metadata.tier.TierEvent;
import io.ottla.actors.metadata.tier.TiersImage;
import io.ottla.actors.remote.Cbor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The form in which a whole {@link MetadataImage} is stored and sent: one CBOR record whose version is the cluster's level. Fields that a later
 * version added are ignored; what only a later version can read has a higher version and is refused.
 */
public final class MetadataImageCodec {

    private static final ObjectMapper MAPPER = Cbor.compactMapper();

    private MetadataImageCodec() {}

    private record Stored(
            int version,
            long sequenceNr,
            int controllerId,
            long controllerEpoch,
            List<BrokerImage> brokers,
            List<TopicImage> topics,
            List<Settings> configs,
            long nextProducerId,
            Map<String, Integer> features,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            List<SecurityEvent> security,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            List<BrokerlessNode> brokerless,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            List<TierEvent> tiers,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            Map<String, Integer> deletedEpochs) {}

    private record Settings(ConfigResource resource, Map<String, String> values) {}

    /** The bytes of an image. */
    public static byte[] encode(MetadataImage image) {
        Stored stored = new Stored(
                Feature.storedLevel(image),
                image.sequenceNr(),
                image.controllerId(),
                image.controllerEpoch(),
                List.copyOf(image.brokers().values()),
                List.copyOf(image.topics().all()),
                image.configs().entrySet().stream()
                        .map(one -> new Settings(one.getKey(), one.getValue()))
                        .toList(),
                image.nextProducerId(),
                image.features(),
                SecurityReplay.snapshot(image.security()),
                List.copyOf(image.brokerless().values()),
                image.tiers().snapshot(),
                image.topics().deletedEpochs());
        try {
            return MAPPER.writeValueAsBytes(stored);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("the metadata at event " + image.sequenceNr() + " cannot be stored", e);
        }
    }

    /**
     * The image in these bytes.
     *
     * @throws UncheckedIOException if they are damaged
     * @throws io.ottla.actors.journal.NewerJournalException if a newer version wrote them
     */
    public static MetadataImage decode(byte[] bytes) {
        try {
            NewerMetadata.refuseLevel(version(bytes));
            return image(MAPPER.readValue(bytes, Stored.class));
        } catch (IOException e) {
            throw new UncheckedIOException("an image of the metadata cannot be read: " + e.getMessage(), e);
        }
    }

    /** Reads the version alone, because the other fields of a newer image may have other types. */
    private static int version(byte[] bytes) throws IOException {
        try (JsonParser parser = MAPPER.createParser(bytes)) {
            parser.nextToken();
            while (parser.nextValue() != null) {
                if ("version".equals(parser.currentName())) {
                    return parser.getIntValue();
                }
                parser.skipChildren();
            }
            throw new IOException("it has no version");
        }
    }

    private static MetadataImage image(Stored stored) {
        PMap<Integer, BrokerImage> brokers = HashTreePMap.empty();
        for (BrokerImage broker : stored.brokers()) {
            brokers = brokers.plus(broker.id(), broker);
        }
        PMap<Integer, BrokerlessNode> brokerless = HashTreePMap.empty();
        for (BrokerlessNode node : Objects.requireNonNullElse(stored.brokerless(), List.<BrokerlessNode>of())) {
            brokerless = brokerless.plus(node.process().id(), node);
        }
        TopicsImage topics =
                TopicsImage.EMPTY.withDeletedEpochs(Objects.requireNonNullElse(stored.deletedEpochs(), Map.of()));
        for (TopicImage topic : stored.topics()) {
            topics = topics.with(topic);
        }
        PMap<ConfigResource, PMap<String, String>> configs = HashTreePMap.empty();
        for (Settings settings : stored.configs()) {
            configs = configs.plus(settings.resource(), HashTreePMap.from(settings.values()));
        }
        return new MetadataImage(
                stored.sequenceNr(),
                stored.controllerId(),
                stored.controllerEpoch(),
                brokers,
                brokerless,
                topics,
                configs,
                stored.nextProducerId(),
                HashTreePMap.from(stored.features()),
                SecurityReplay.restore(Objects.requireNonNullElse(stored.security(), List.of())),
                TiersImage.EMPTY.after(Objects.requireNonNullElse(stored.tiers(), List.of())));
    }
}
