package io.ottla.actors.controller.state;

import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.ConfigResult;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.controller.state.balance.DirectoryName;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.placement.BrokerLoads;
import io.ottla.actors.controller.state.placement.KnownDisks;
import io.ottla.actors.controller.state.placement.VacatedBrokers;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.balance.BalanceOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    private List<MetadataEvent> events(MetadataImage image, String name, String argument) {
        BalanceOrder order = BalanceOrder.named(name)
                .orElseThrow(() -> invalid("The balancer knows no such order; use 'ottla cluster balance'."));
        BalanceRun run = BalanceRun.of(image);
        return switch (order) {
            case EXECUTE ->
                Stream.of(
                                new BalanceRun(true, run.started(), run.draining(), image.sequenceNr()).storedIn(image),
                                VacatedBrokers.clear(image))
                        .flatMap(List::stream)
                        .toList();
            case CANCEL -> new BalanceRun(false, Set.of(), Set.of(), run.orderedAt()).storedIn(image);
            case DRAIN -> drain(image, run, directory(image, argument));
            case UNCORDON -> uncordon(image, directory(image, argument));
            case UNPIN -> unpin(image, argument);
        };
    }

    private DirectoryName directory(MetadataImage image, String argument) {
        DirectoryName given = DirectoryName.parse(argument)
                .orElseThrow(() -> invalid("A directory is named as BROKER:PATH, such as 2:/disk1/ottla."));
        if (!image.brokers().containsKey(given.broker())) {
            throw invalid("The cluster has no broker " + given.broker() + ".");
        }
        if (loads.disks().of(given.broker()).isEmpty()) {
            throw invalid(
                    "Broker " + given.broker() + " has not reported its log directories; start it, and try again.");
        }
        return given;
    }

    /** Begins to drain a directory, and cordons it so that it stays empty. */
    private List<MetadataEvent> drain(MetadataImage image, BalanceRun run, DirectoryName given) {
        KnownDisks.Directory named = named(given);
        if (named.holdsJournal()) {
            throw invalid(named.path() + " is also the node's data folder, and the metadata journal would be lost with"
                    + " its disk. Stop the node, move the folder 'quorum' to a new folder on another disk, start the"
                    + " node with that as --data, and try again.");
        }
        Set<String> cordoned = cordoned(image, given.broker());
        cordoned.add(named.path());
        Set<DirectoryName> draining = new HashSet<>(run.draining());
        draining.add(new DirectoryName(given.broker(), named.path()));
        List<MetadataEvent> events = new ArrayList<>();
        events.add(new Cordon(List.copyOf(cordoned)).setFor(given.broker()));
        events.addAll(new BalanceRun(run.executing(), run.started(), draining, image.sequenceNr()).storedIn(image));
        return events;
    }

    /** Lifts the cordon of a directory, even of one that is no longer in {@code log.dirs}. */
    private List<MetadataEvent> uncordon(MetadataImage image, DirectoryName given) {
        boolean listed = Cordon.dynamic(image, given.broker()).stream()
                .flatMap(cordon -> cordon.entries().stream())
                .anyMatch(entry -> Cordon.isSame(given.path(), entry));
        String path = listed ? given.path() : named(given).path();
        Set<String> cordoned = cordoned(image, given.broker());
        cordoned.removeIf(one -> Cordon.isSame(path, one));
        // If the result equals the node's settings file, remove the dynamic value. It would hide later changes of the
        // file.
        boolean asInFile = loads.disks().of(given.broker()).stream()
                .allMatch(one -> one.cordonedAtStart() == cordoned.contains(one.path()));
        return List.of(
                asInFile ? Cordon.unsetFor(given.broker()) : new Cordon(List.copyOf(cordoned)).setFor(given.broker()));
    }

    private KnownDisks.Directory named(DirectoryName given) {
        List<KnownDisks.Directory> all = loads.disks().of(given.broker());
        List<KnownDisks.Directory> named = all.stream()
                .filter(one -> Cordon.isSame(given.path(), one.path()))
                .toList();
        if (named.size() != 1) {
            throw invalid("Name one of the log directories of broker " + given.broker() + ": "
                    + all.stream().map(KnownDisks.Directory::path).collect(Collectors.joining(", ")));
        }
        return named.get(0);
    }

    private Set<String> cordoned(MetadataImage image, int broker) {
        Set<String> paths = new TreeSet<>();
        loads.disks().of(broker).forEach(one -> paths.add(one.path()));
        loads.disks().open(image, broker).forEach(one -> paths.remove(one.path()));
        return paths;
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
