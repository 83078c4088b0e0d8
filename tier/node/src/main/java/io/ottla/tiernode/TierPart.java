package io.ottla.tiernode;

import akka.actor.Cancellable;
import io.ottla.actors.config.TierSettings;
import io.ottla.actors.health.Warnings;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.protocol.Broker;
import io.ottla.tier.TierAdmin;
import io.ottla.tiernode.job.TierContext;
import io.ottla.tiernode.save.LastRound;
import io.ottla.tiernode.save.StateSaver;
import io.ottla.web.LazyRoutes;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.health.AlwaysReady;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigDef;

/** Serves the operator's requests on every node, and saves the cluster's state. The node starts it, because it needs the node's store. */
public final class TierPart implements Part {
    private static final Duration TICK = Duration.ofSeconds(1);

    private final Broker broker;
    private final Supplier<Optional<TierAdmin>> admin;

    /** {@code admin} is empty while the node has no tiered storage. */
    public TierPart(Broker broker, Supplier<Optional<TierAdmin>> admin) {
        this.broker = broker;
        this.admin = admin;
    }

    @Override
    public String name() {
        return "tier";
    }

    @Override
    public String role() {
        return EVERY_NODE;
    }

    @Override
    public SettingGroup settings() {
        return new SettingGroup("Tiered storage", "ottla.tier.", new ConfigDef());
    }

    @Override
    public Running start(PartContext node) {
        TierContext context = new TierContext(node, broker, admin);
        StateSaver saver = new StateSaver(context);
        Optional<Cancellable> timer = broker.settings()
                .get()
                .findString(TierSettings.URL)
                .map(url -> {
                    Warnings.of(node.system()).add(saver);
                    return node.system()
                            .scheduler()
                            .scheduleWithFixedDelay(
                                    TICK, TICK, saver::tick, node.system().executionContext());
                });
        if (context.backup().enabled()) {
            broker.controller()
                    .beforeDeletion(new LastRound(context, new TierEndpoints(context, saver).statuses())::of);
        }
        LazyRoutes routes = new LazyRoutes(
                "/tier/",
                () -> new Endpoints(node.system(), node.observer(), new TierEndpoints(context, saver).all()).route());
        return new Running(routes, new AlwaysReady(name()), () -> timer.ifPresent(Cancellable::cancel));
    }
}
