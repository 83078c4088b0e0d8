package io.ottla.tiernode.save;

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
import io.ottla.tiernode.job.Job;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The dynamic settings, the links and the users, as a state has them. */
public final class SavedSettings {
    /** The notes of a link that are not saved. A restored link must not continue a promote, because that would freeze its source. */
    private static final Pattern PASSING_NOTE =
            Pattern.compile("keeper\\.(promote|deadline|swap|skip_groups|stall|warning|problem)\\..*");

    private SavedSettings() {}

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

    /** The link that has its settings in this resource. */
    public static Optional<String> link(ConfigResource resource) {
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
}
