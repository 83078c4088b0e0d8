package io.ottla.server.cli.access;

import io.ottla.admin.access.Quotas;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration.Op;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ottla quota}. */
@Command(name = "quota", description = "Set, list and delete quotas of users, client ids and addresses.")
public final class QuotaCommand extends CommandGroup {
    private static final String KEYS = "producer_byte_rate, consumer_byte_rate, request_percentage,"
            + " controller_mutation_rate; for addresses connection_creation_rate.";

    private final Console console;

    public QuotaCommand(Console console) {
        this.console = console;
    }

    @Command(name = "set", description = "Set quotas. Each broker enforces them separately.")
    void set(
            @Parameters(arity = "1..*", paramLabel = "QUOTA=VALUE", description = KEYS) List<String> values,
            @Mixin QuotaEntityOptions options,
            @Mixin ClusterOptions cluster) {
        ClientQuotaEntity entity = options.required();
        if (Objects.toString(entity.entries().get(ClientQuotaEntity.USER)).startsWith("Group:")) {
            console.err()
                    .println(
                            "warning: quotas do not apply to groups, so this limits only a user of that name; use --default-user to limit every user");
        }
        List<Op> changes = new ArrayList<>();
        KeyValues.parseAll("quota set", values)
                .forEach((key, text) -> changes.add(new Op(key, Quotas.value(key, text))));
        try (Admin admin = cluster.admin()) {
            alter(admin, entity, changes, "set");
        }
    }

    @Command(name = "list", description = "List the quotas that match the options.")
    void list(@Mixin QuotaEntityOptions options, @Mixin ClusterOptions cluster, @Mixin OutputOptions output) {
        Map<String, String> wanted = options.given().entries();
        List<Quotas.Quota> rows;
        try (Admin admin = cluster.admin()) {
            rows = new Quotas(admin)
                    .list().stream()
                            .filter(one -> one.entity().entrySet().containsAll(wanted.entrySet()))
                            .toList();
        }
        Table table = new Table("ENTITY", "QUOTA", "VALUE");
        rows.forEach(row -> table.row(Quotas.describe(row.entity()), row.quota(), Quotas.text(row.value())));
        output.print(console.out(), rows, table::print);
    }

    @Command(name = "delete", description = "Delete the named quotas of an entity, or all of its quotas.")
    void delete(
            @Parameters(arity = "0..*", paramLabel = "QUOTA", description = KEYS) @Nullable List<String> keys,
            @Mixin QuotaEntityOptions options,
            @Mixin ClusterOptions cluster) {
        ClientQuotaEntity entity = options.required();
        cluster.name().announce(console);
        try (Admin admin = cluster.admin()) {
            Set<String> present = new Quotas(admin)
                    .list().stream()
                            .filter(one -> one.entity().equals(entity.entries()))
                            .map(Quotas.Quota::quota)
                            .collect(Collectors.toSet());
            Set<String> named = keys == null || keys.isEmpty() ? present : Set.copyOf(keys);
            if (present.isEmpty() || !present.containsAll(named)) {
                throw new CommandFailure(Quotas.describe(entity.entries()) + " has no such quota; see: "
                        + cluster.command("quota", "list"));
            }
            alter(admin, entity, named.stream().map(key -> new Op(key, null)).toList(), "deleted");
        }
    }

    private void alter(Admin admin, ClientQuotaEntity entity, List<Op> changes, String verb) {
        new Quotas(admin).alter(entity, changes);
        console.out()
                .println(
                        verb + " " + Words.count(changes.size(), "quota") + " of " + Quotas.describe(entity.entries()));
    }
}
