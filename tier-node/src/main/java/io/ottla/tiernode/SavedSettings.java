package io.ottla.tiernode;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.tier.format.BackupKey;
import io.ottla.tier.format.TierCodec;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.work.BackupSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;

/** Saves and restores the dynamic settings, the links and the users. A restore adds to what the cluster has, and changes nothing. Blocks. */
record SavedSettings(TopicRestore topics, Admin admin, StatePart.Settings saved) {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    /** A restored link must not go on with a promote, because that would freeze its source. */
    private static final Pattern PASSING_NOTE =
            Pattern.compile("keeper\\.(promote|deadline|swap|skip_groups|stall|warning|problem)\\..*");

    private static final int NOTES_AT_ONCE = 100;

    static StatePart.Backup of(MetadataImage image, BackupSettings backup) throws IOException {
        List<StatePart.Setting> open = new ArrayList<>();
        List<StatePart.Setting> secret = new ArrayList<>();
        for (ConfigResource resource : image.configs().keySet()) {
            Optional<String> link = link(resource);
            if (link.isPresent()
                    || resource.type() == ConfigResource.Type.BROKER
                    || resource.type() == ConfigResource.Type.CLIENT_METRICS) {
                link.map(name -> LinkSecrets.asGiven(image, name))
                        .orElse(image.config(resource))
                        .forEach((name, value) -> {
                            if (!PASSING_NOTE.matcher(name).matches()) {
                                (LinkSecrets.isSecret(name) ? secret : open)
                                        .add(new StatePart.Setting(resource, name, value));
                            }
                        });
            }
        }
        List<StatePart.User> users = new ArrayList<>();
        image.security()
                .users()
                .forEach((name, credentials) -> credentials.forEach(
                        (mechanism, keys) -> users.add(new StatePart.User(name, mechanism.mechanismName(), keys))));
        Optional<StatePart.Sealed> sealed = Optional.empty();
        List<String> leftOut = new ArrayList<>();
        if (backup.key().isPresent()) {
            String salt = BackupKey.drawSalt();
            byte[] clear = TierCodec.encode(new StatePart.Settings(secret, users));
            sealed = Optional.of(new StatePart.Sealed(
                    backup.keyId(), salt, backup.key().get().seal(salt, 0, clear)));
        } else {
            Optional.of(image.security().users().size())
                    .filter(count -> count > 0)
                    .ifPresent(count -> leftOut.add(Job.count(count, "user")));
            secret.forEach(one -> leftOut.add(one.name() + " of "
                    + link(one.resource()).map(name -> "link " + name).orElse("brokers")));
            image.topics().all().stream()
                    .filter(topic -> backup.treatment(image, topic) == BackupSettings.Treatment.LACKS_KEY)
                    .forEach(topic -> leftOut.add("topic " + topic.name()));
        }
        return new StatePart.Backup(new StatePart.Settings(open, List.of()), mirrors(image), sealed, leftOut);
    }

    private static Optional<String> link(ConfigResource resource) {
        return Links.child(Links.LINKS, resource.name()).filter(name -> resource.type() == ConfigResource.Type.TOPIC);
    }

    private static List<StatePart.Mirror> mirrors(MetadataImage image) {
        return image.topics().all().stream()
                .filter(topic -> topic.mirrorState().linked())
                .map(topic -> {
                    MirrorImage mirror = topic.mirror().orElseThrow();
                    long syncedAtMs = mirror.partitions().stream()
                            .mapToLong(MirroredPartition::syncedAtMs)
                            .min()
                            .orElse(0);
                    return new StatePart.Mirror(topic.id(), mirror.link(), mirror.sourceTopicId(), syncedAtMs);
                })
                .toList();
    }

    /** With the secrets, if this node has their key. Empty if it has not, and the operator has not given them up. */
    static Optional<StatePart.Settings> open(TopicRestore topics, StatePart.Backup backup, Shortfall shortfall)
            throws IOException {
        BackupSettings own = topics.context().backup();
        if (!backup.leftOut().isEmpty()) {
            topics.job()
                    .skip(
                            "secrets",
                            "",
                            "the lost cluster had no " + BackupSettings.KEY + ", so its backup lacks "
                                    + String.join(", ", backup.leftOut()));
        }
        if (backup.secrets().isEmpty()) {
            return Optional.of(backup.open());
        }
        StatePart.Sealed sealed = backup.secrets().get();
        if (!sealed.keyId().equals(own.keyId())) {
            shortfall.tellOfKey(topics.job(), "secrets", "of users, links and settings", own);
            return Optional.of(backup.open()).filter(any -> shortfall.accepted());
        }
        StatePart.Settings secrets = TierCodec.decode(
                "of the secrets",
                own.key().orElseThrow().open(sealed.salt(), 0, sealed.bytes()),
                OptionalInt.empty(),
                StatePart.Settings.class);
        return Optional.of(new StatePart.Settings(
                Stream.concat(backup.open().settings().stream(), secrets.settings().stream())
                        .toList(),
                secrets.users()));
    }

    private Map<ConfigResource, Map<String, String>> byResource(Predicate<ConfigResource> wanted) {
        Map<ConfigResource, Map<String, String>> all = new TreeMap<>(Comparator.comparing(ConfigResource::toString));
        saved.settings().stream()
                .filter(one -> wanted.test(one.resource()))
                .forEach(one -> all.computeIfAbsent(one.resource(), first -> new TreeMap<>())
                        .put(one.name(), one.value()));
        return all;
    }

    /** The settings of single brokers name their machines, so the plan only lists them. */
    void restoreSettings() {
        Job job = topics.job();
        byResource(resource -> link(resource).isEmpty()).forEach((resource, values) -> {
            values.keySet().removeAll(topics.context().image().config(resource).keySet());
            if (values.isEmpty()) {
                return;
            }
            String name = resource.type() == ConfigResource.Type.BROKER
                    ? (resource.equals(ALL_BROKERS) ? "of all brokers" : "of broker " + resource.name())
                    : "of the client metrics " + resource.name();
            if (resource.type() == ConfigResource.Type.BROKER && !resource.equals(ALL_BROKERS)) {
                job.skip(
                        "settings",
                        name,
                        "set them again if they fit the new machine: " + String.join(", ", values.keySet()));
            } else if (alter("settings", name, resource, values)) {
                job.changed("settings", name, String.join(", ", values.keySet()));
            }
        });
    }

    /** A link creates the mirrors that it misses, so it must come after the topics. */
    void restoreLinks() {
        byResource(resource -> link(resource).isPresent()).forEach((resource, values) -> {
            String name = link(resource).orElseThrow();
            if (!topics.context().image().config(resource).isEmpty()) {
                topics.job().skip("link", name, "this cluster has a link of that name");
                return;
            }
            // Notes may be many, and the link needs none of them to begin.
            List<String> names = values.keySet().stream()
                    .sorted(Comparator.comparing(one -> one.startsWith("keeper.")))
                    .toList();
            boolean made = true;
            for (int from = 0;
                    made && from < names.size() && (from == 0 || topics.job().executes);
                    from += NOTES_AT_ONCE) {
                Map<String, String> some = new HashMap<>(Map.of(Links.ACTION, from == 0 ? "create" : "update"));
                some.putAll(Links.endedSearch());
                names.stream().skip(from).limit(NOTES_AT_ONCE).forEach(one -> some.put(one, values.get(one)));
                made = alter("link", name, resource, some);
            }
            if (made) {
                topics.job()
                        .changed("link", name, "it copies nothing until 'ottla mirror link resume " + name + " --all'");
            }
        });
    }

    private boolean alter(String kind, String name, ConfigResource resource, Map<String, String> values) {
        List<AlterConfigOp> changes = values.entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        var ofKafka = new org.apache.kafka.common.config.ConfigResource(
                org.apache.kafka.common.config.ConfigResource.Type.valueOf(
                        resource.type().name()),
                resource.name());
        try {
            result(admin.incrementalAlterConfigs(
                            Map.of(ofKafka, changes), new AlterConfigsOptions().validateOnly(!topics.job().executes))
                    .all());
            return true;
        } catch (KafkaException refused) {
            topics.job().fail(kind, name, TierContext.reason(refused));
            return false;
        }
    }

    void restoreUsers() {
        Set<String> present = topics.context().image().security().users().keySet();
        Set<String> added = new HashSet<>();
        Set<String> kept = new TreeSet<>();
        for (StatePart.User user : saved.users()) {
            if (present.contains(user.name())) {
                kept.add(user.name());
            } else if (!topics.job().executes
                    || topics.ask(
                            "user",
                            user.name(),
                            new TierChange.RestoreUser(user.name(), user.mechanism(), user.keys()))) {
                added.add(user.name());
            }
        }
        if (!added.isEmpty()) {
            topics.job().changed("users", "", Job.count(added.size(), "user"));
        }
        if (!kept.isEmpty()) {
            topics.job().skip("users", "", "these keep the passwords that they have here: " + String.join(", ", kept));
        }
    }
}
