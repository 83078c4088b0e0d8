package io.ottla.actors.controller.state;

import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.ConfigResult;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.controller.state.balance.DirectoryName;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;

/** Decides what an operator asks of the balancer, through the resource {@link BalanceRun#PLACE}. */
final class BalanceRequests {
    private static final Pattern PARTITION = Pattern.compile("(.+):(\\d{1,9})");

    private final PartitionRules defaults;
    private final BrokerLoads loads;

    BalanceRequests(PartitionRules defaults, BrokerLoads loads) {
        this.defaults = defaults;
        this.loads = loads;
    }

    /** Carries out one order, or says why not. */
    Decision<ConfigResult> alter(MetadataImage image, ConfigChange change) {
        try {
            if (change.values().size() != 1) {
                throw invalid("The balancer takes one order at a time.");
            }
            Map.Entry<String, Optional<String>> order =
                    change.values().entrySet().iterator().next();
            return new Decision<>(
                    events(image, order.getKey(), order.getValue().orElse("")),
                    new ConfigResult(change.resource(), Errors.NONE, ""));
        } catch (CommandRejectedException refusal) {
            return new Decision<>(List.of(), new ConfigResult(change.resource(), refusal.error(), refusal.words()));
        }
    }

    private List<MetadataEvent> events(MetadataImage image, String order, String argument) {
        BalanceRun run = BalanceRun.of(image);
        if (order.equals(BalanceRun.CANCEL)) {
            return new BalanceRun(false, Set.of(), Set.of(), run.orderedAt()).storedIn(image);
        }
        if (Feature.OTTLA_VERSION.level(image) < Mover.LEVEL) {
            throw invalid("The balancer's " + BalanceRun.LEVEL_TOO_LOW + ".");
        }
        return switch (order) {
            case BalanceRun.EXECUTE ->
                new BalanceRun(true, run.started(), run.draining(), image.sequenceNr()).storedIn(image);
            case BalanceRun.DRAIN -> drain(image, run, argument);
            case BalanceRun.UNPIN -> unpin(image, argument);
            default -> throw invalid("The balancer knows no such order; use 'ottla cluster balance'.");
        };
    }

    /** Cordons the directory too, so that it stays empty. */
    private List<MetadataEvent> drain(MetadataImage image, BalanceRun run, String argument) {
        DirectoryName given = DirectoryName.parse(argument)
                .orElseThrow(() -> invalid("A directory is named as BROKER:PATH, such as 2:/disk1/ottla."));
        int broker = given.broker();
        if (!image.brokers().containsKey(broker)) {
            throw invalid("The cluster has no broker " + broker + ".");
        }
        List<String> paths = loads.disks().of(broker).stream()
                .map(KnownDisks.Directory::path)
                .toList();
        if (paths.isEmpty()) {
            throw invalid("Broker " + broker + " has not reported its log directories; start it, and try again.");
        }
        List<String> named =
                paths.stream().filter(path -> Cordon.isSame(given.path(), path)).toList();
        if (named.size() != 1) {
            throw invalid("Name one of the log directories of broker " + broker + ": " + String.join(", ", paths));
        }
        List<String> cordoned = new ArrayList<>(paths);
        loads.disks().open(image, broker).stream()
                .map(KnownDisks.Directory::path)
                .filter(path -> !named.contains(path))
                .forEach(cordoned::remove);
        Set<DirectoryName> draining = new HashSet<>(run.draining());
        draining.add(new DirectoryName(broker, named.get(0)));
        List<MetadataEvent> events = new ArrayList<>();
        events.add(new Cordon(cordoned).setFor(broker));
        events.addAll(new BalanceRun(run.executing(), run.started(), draining, image.sequenceNr()).storedIn(image));
        return events;
    }

    private List<MetadataEvent> unpin(MetadataImage image, String list) {
        List<MetadataEvent> events = new ArrayList<>();
        MetadataImage draft = image;
        for (String item : list.split(",", -1)) {
            Matcher parts = PARTITION.matcher(item.strip());
            boolean one = parts.matches();
            String name = one ? parts.group(1) : item.strip();
            int number = one ? Integer.parseInt(parts.group(2)) : 0;
            TopicImage topic = draft.topics()
                    .topic(name)
                    .filter(known -> known.partition(number).isPresent())
                    .orElseThrow(() -> invalid("The cluster has no topic or partition '" + item.strip() + "'."));
            List<MetadataEvent> unpinned = new PartitionSweep(draft, defaults)
                    .of(
                            List.of(topic),
                            partition -> partition.pinned() && (!one || partition.partition() == number),
                            partition -> partition.pinned(false));
            events.addAll(unpinned);
            draft = MetadataReplay.replay(draft, unpinned);
        }
        return events;
    }

    private static CommandRejectedException invalid(String why) {
        return new CommandRejectedException(Errors.INVALID_REQUEST, why);
    }
}
