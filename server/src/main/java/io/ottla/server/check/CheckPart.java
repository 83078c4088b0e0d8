package io.ottla.server.check;

import akka.actor.Cancellable;
import akka.actor.typed.DispatcherSelector;
import io.ottla.parts.Part;
import io.ottla.parts.PartContext;
import io.ottla.parts.SettingGroup;
import io.ottla.protocol.Broker;
import io.ottla.web.LazyRoutes;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.health.AlwaysReady;
import org.apache.kafka.common.config.ConfigDef;

/** Serves an operator's checks of the logs, and ends transactions that nobody knows, on every node. The node starts it, because it needs the node's broker. */
public record CheckPart(Broker broker) implements Part {
    @Override
    public String name() {
        return "log-checks";
    }

    @Override
    public String role() {
        return EVERY_NODE;
    }

    @Override
    public SettingGroup settings() {
        return new SettingGroup("Checks of logs", "ottla.log.check.", new ConfigDef());
    }

    @Override
    public Running start(PartContext node) {
        LazyRoutes routes = new LazyRoutes(
                CheckReport.PATH,
                () -> new Endpoints(node.system(), node.observer(), new CheckEndpoints(node, broker).all()).route());
        Cancellable looks = node.system()
                .scheduler()
                .scheduleWithFixedDelay(
                        UnclaimedTransactions.LOOK_EVERY,
                        UnclaimedTransactions.LOOK_EVERY,
                        new UnclaimedTransactions(node, broker),
                        node.system().dispatchers().lookup(DispatcherSelector.blocking()));
        return new Running(routes, new AlwaysReady(name()), looks::cancel);
    }
}
