package io.ottla.actors.config;

import io.ottla.actors.config.catalogue.Effect;
import io.ottla.actors.config.catalogue.Setting;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Lists the given settings that have no effect, with the reasons. */
final class GivenEffects {
    private GivenEffects() {}

    /** The names whose effect is of that kind, with the reason, ordered. */
    static Map<String, String> of(Collection<String> names, Effect.Kind kind) {
        Map<String, String> reasons = new TreeMap<>();
        for (String name : names) {
            effect(name)
                    .filter(effect -> effect.kind() == kind)
                    .ifPresent(effect -> reasons.put(name, effect.reason()));
        }
        return reasons;
    }

    private static Optional<Effect> effect(String name) {
        if (name.startsWith(ProviderReferences.PREFIX)) {
            return Optional.empty();
        }
        return Optional.of(ListenerPrefix.setting(name)
                .map(Setting::effect)
                .orElseGet(() -> new Effect(
                        Effect.Kind.IGNORED, ForeignNames.whyIgnored(name).orElse(ForeignNames.PLUGIN_REASON))));
    }
}
