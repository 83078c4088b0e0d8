package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.Changed;
import io.ottla.actors.controller.Controller.FeatureMove;
import io.ottla.actors.controller.Controller.FeatureUpdate;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;

/** Decides updates of feature levels (KIP-584). A request succeeds or fails as a whole. */
final class FeatureDecisions {
    private FeatureDecisions() {}

    /**
     * Sets the levels, or says which update is refused. An unchanged level causes no event.
     *
     * @param reads the highest level of {@link Feature#OTTLA_VERSION} that each living process reads, by its incarnation
     */
    static Decision<Changed> update(MetadataImage image, List<FeatureUpdate> updates, Map<UUID, Integer> reads) {
        List<MetadataEvent> events = new ArrayList<>();
        try {
            for (FeatureUpdate update : updates) {
                Feature feature = Feature.find(update.name())
                        .orElseThrow(
                                () -> refusal(
                                        update,
                                        "The controller does not support this feature. To finish an upgrade of Ottla, run 'ottla cluster level --raise'."));
                check(update, feature, feature.level(image));
                if (update.level() == feature.level(image)) {
                    continue;
                }
                if (feature == Feature.OTTLA_VERSION) {
                    events.add(raise(image, update, reads));
                } else {
                    events.add(new MetadataEvent.FeatureChanged(feature.key(), update.level()));
                }
            }
        } catch (CommandRejectedException refusal) {
            return new Decision<>(List.of(), new Changed(refusal.error(), refusal.words(), 0));
        }
        return new Decision<>(events, new Changed(Errors.NONE, "", 0));
    }

    private static MetadataEvent raise(MetadataImage image, FeatureUpdate update, Map<UUID, Integer> reads) {
        if (update.level() < Feature.OTTLA_VERSION.level(image)) {
            throw refusal(update, "The metadata is written in a form that older versions cannot read.");
        }
        ClusterLevel.whyNot(image, update.level(), reads).ifPresent(why -> {
            throw refusal(update, why);
        });
        return new MetadataEvent.ClusterLevelRaised(update.level());
    }

    private static void check(FeatureUpdate update, Feature feature, int level) {
        if (update.level() < 0) {
            throw refusal(update, "A feature version cannot be less than 0.");
        }
        if (update.level() < feature.min() || update.level() > feature.max()) {
            throw refusal(update, "The supported versions are " + feature.min() + " to " + feature.max() + ".");
        }
        if (update.level() < level && update.move() == FeatureMove.UPGRADE) {
            throw refusal(
                    update,
                    "Can't downgrade the version of this feature without setting the upgrade type to either safe or"
                            + " unsafe downgrade.");
        }
        if (update.level() > level && update.move() != FeatureMove.UPGRADE) {
            throw refusal(update, "Can't downgrade to a newer version.");
        }
    }

    private static CommandRejectedException refusal(FeatureUpdate update, String why) {
        return new CommandRejectedException(
                Errors.INVALID_UPDATE_VERSION,
                "Invalid update version " + update.level() + " for feature " + update.name() + ". " + why);
    }
}
