package io.ottla.server.cli.apply;

import io.ottla.server.cli.apply.cluster.Target;
import io.ottla.server.cli.apply.files.ClusterFiles;
import io.ottla.server.cli.apply.files.Mistake;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.RegistryAddress;
import io.ottla.server.cli.output.Words;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;

/** Applies files to the cluster of {@code ottla dev} or of a test, which may be smaller and more open than the one that they describe. */
public final class LocalApply {
    private LocalApply() {}

    /**
     * Carries out a plan without losses, and returns lines about it. Topics get at most as many replicas as brokers run.
     * A cluster without an authorizer gets no users, ACLs and owners of connectors.
     *
     * @param clientConfig the properties with which to log in
     * @throws CommandFailure with the file and line of each cause
     */
    public static String run(
            List<Path> paths,
            Map<String, String> environment,
            String brokers,
            String url,
            Optional<Path> clientConfig) {
        ClusterOptions options = ClusterOptions.exactly(brokers, clientConfig);
        try (Admin admin = options.admin()) {
            Target target = new Target(options, RegistryAddress.of(url), admin);
            Set<Kind> kinds = EnumSet.allOf(Kind.class);
            boolean open = !target.hasAcls() && kinds.removeAll(Set.of(Kind.USERS, Kind.ACLS));
            int most = target.brokers();
            List<Item> files = ClusterFiles.read(paths, kinds, environment).stream()
                    .map(item -> adapted(item, most, open))
                    .toList();
            Run run = new Run(target, files, kinds, Scope.NONE);
            run.check();
            run.remarks()
                    .losses()
                    .forEach((key, losses) -> run.remarks()
                            .refusals()
                            .add(key.title() + ": " + String.join(" ", losses)
                                    + " Use 'ottla apply --execute --yes' for that."));
            run.requireNoRefusal(true, "nothing was changed");
            run.execute();
            run.remarks().warnings().addAll(run.remarks().lasting());
            return Run.lines(run.remarks().warnings().stream()
                            .map(line -> "warning: " + line)
                            .toList())
                    + "Applied " + Words.commas(paths) + ": "
                    + Words.count(run.plan().changes().size(), "change") + "."
                    + (open ? " The cluster is open, so users and ACLs are left out." : "");
        } catch (Mistake mistake) {
            throw new CommandFailure(String.valueOf(mistake.getMessage()), mistake);
        }
    }

    private static Item adapted(Item item, int most, boolean open) {
        Map<String, Value> fields = new HashMap<>(item.fields());
        if (open) {
            fields.remove(Item.OWNER);
        }
        fields.computeIfPresent(
                Item.REPLICAS,
                (_, value) -> Integer.parseInt(value.known()) > most
                        ? new Value(Integer.toString(most), false, value.place())
                        : value);
        return item.withFields(fields);
    }
}
