package io.ottla.tier.saved;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.security.ScramKeys;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** One object of a saved state. It has entries of one kind. Tiered topics and the backup's entry are of the untiered ones' kind, so that older versions pass over them. */
public record StatePart(
        List<Group> groups,
        List<SchemaRecord> schemas,
        List<Quota> quotas,
        List<Acl> acls,
        List<String> untieredTopics,
        List<Tiered> tieredTopics,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Backup> backup,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Untiered> untieredEnds) {

    /** A part that 0.2.0 wrote has no tiered topics. */
    public StatePart {
        tieredTopics = Objects.requireNonNullElse(tieredTopics, List.of());
        backup = Objects.requireNonNullElse(backup, List.of());
        untieredEnds = Objects.requireNonNullElse(untieredEnds, List.of());
    }

    /** The log end offsets of a topic that has no records in the store. Versions before 0.5.0 save only the topic's name. */
    public record Untiered(String name, List<Long> logEnds) {
        /** Whether a log is known to have lost records since. */
        public boolean isAheadOf(Map<TopicPartition, Long> now) {
            return IntStream.range(0, logEnds.size())
                    .anyMatch(number -> logEnds.get(number) != Long.MAX_VALUE
                            && logEnds.get(number)
                                    > now.getOrDefault(new TopicPartition(name, number), Long.MAX_VALUE));
        }
    }

    /**
     * A topic in the store, where each of its partitions starts and ends in the store, and the folders that it has taken over.
     *
     * @param id the id of the topic's folder
     * @param topicId present if it is not tiered, so that its copy has another id
     * @param logEnds where its logs ended after the groups' offsets were read; empty if it copies nothing, or a version before 0.4.0 saved it
     */
    public record Tiered(
            String name,
            Uuid id,
            List<Long> starts,
            List<Long> ends,
            List<String> adopted,
            List<Long> logEnds,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Uuid> topicId) {
        public Tiered {
            logEnds = Objects.requireNonNullElse(logEnds, List.of());
        }

        /** Whether a store that has this partition up to this offset has all that its log had. */
        public boolean isWithin(int partition, long storedEnd) {
            return partition >= logEnds.size() || logEnds.get(partition) <= storedEnd;
        }
    }

    /**
     * What only a cluster with a backup saves.
     *
     * @param open the settings that are not secret
     * @param secrets the encrypted secret settings and users; empty without a key
     * @param leftOut names the secrets that are not saved without a key
     */
    public record Backup(Settings open, List<Mirror> mirrors, Optional<Sealed> secrets, List<String> leftOut) {}

    /** The dynamic settings of brokers, of client metrics and of links, and the users. */
    public record Settings(List<Setting> settings, List<User> users) {}

    /** One dynamic setting. A link is a resource of the type TOPIC. */
    public record Setting(ConfigResource resource, String name, String value) {}

    /** One SCRAM credential. */
    public record User(String name, String mechanism, ScramKeys keys) {}

    /** Encrypted {@link Settings}. */
    @SuppressWarnings("ArrayRecordComponent") // a stored record carries bytes; nobody compares them
    public record Sealed(String keyId, String salt, byte[] bytes) {}

    /** A topic that follows a link, and had all that its source had at this wall time. */
    public record Mirror(Uuid topicId, String link, Uuid sourceTopicId, long syncedAtMs) {}

    /** Offsets and settings of a group. The offsets of a share group are its start offsets. */
    public record Group(String name, boolean share, List<Offset> offsets, Map<String, String> settings) {
        /** A group that 0.2.0 saved has no settings. */
        public Group {
            settings = Objects.requireNonNullElse(settings, Map.of());
        }
    }

    /** A committed offset. The id tells its topic from a later one of the same name; it is empty if the topic was too new. */
    public record Offset(String topic, Optional<Uuid> topicId, int partition, long offset, String metadata) {}

    /** A record of the registry's topic. They are saved in their order. */
    public record SchemaRecord(String key, Optional<String> value, long timestampMs) {}

    /** The quotas of a user, a client or an address. */
    public record Quota(List<QuotaName> entity, Map<String, Double> values) {}

    /** A part of a quota's entity; the default has no name. */
    public record QuotaName(String type, Optional<String> name) {}

    /** An ACL, with the codes of Kafka's protocol. */
    public record Acl(
            int resourceType,
            String resource,
            int patternType,
            String principal,
            String host,
            int operation,
            int permission) {}
}
