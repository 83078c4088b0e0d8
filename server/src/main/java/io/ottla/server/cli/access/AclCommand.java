package io.ottla.server.cli.access;

import io.ottla.admin.access.TopicReaders;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ottla acl}. Each command prints the ACLs that it added, found or deleted. */
@Command(name = "acl", description = "Add, list and delete access rules, and show who may read a topic.")
public final class AclCommand extends CommandGroup {
    private final Console console;

    public AclCommand(Console console) {
        this.console = console;
    }

    /** One ACL. */
    record Row(
            String principal,
            String permission,
            String operation,
            String resourceType,
            String name,
            String patternType,
            String host) {
        static Row of(AclBinding acl) {
            return new Row(
                    acl.entry().principal(),
                    acl.entry().permissionType().name(),
                    acl.entry().operation().name(),
                    acl.pattern().resourceType().name(),
                    acl.pattern().name(),
                    acl.pattern().patternType().name(),
                    acl.entry().host());
        }
    }

    @Command(name = "add", description = "Allow or deny users operations on resources.")
    void add(@Mixin AclSelection selection, @Mixin ClusterOptions cluster, @Mixin OutputOptions output) {
        List<AclBinding> acls = selection.bindings();
        try (Admin admin = cluster.admin()) {
            Await.result(admin.createAcls(acls).all());
        }
        print(output, acls);
        console.err().println("added " + Words.count(acls.size(), "ACL"));
    }

    @Command(name = "list", description = "List the ACLs that match the options.")
    void list(@Mixin AclSelection selection, @Mixin ClusterOptions cluster, @Mixin OutputOptions output) {
        Predicate<AclBinding> filter = selection.filter();
        try (Admin admin = cluster.admin()) {
            print(output, find(admin, filter));
        }
    }

    @Command(name = "delete", description = "Delete the matching ACLs that allow, or with --deny those that deny.")
    void delete(@Mixin AclSelection selection, @Mixin ClusterOptions cluster, @Mixin OutputOptions output) {
        Predicate<AclBinding> filter = selection.deletionFilter();
        cluster.name().announce(console);
        try (Admin admin = cluster.admin()) {
            List<AclBindingFilter> exact =
                    find(admin, filter).stream().map(AclBinding::toFilter).toList();
            if (exact.isEmpty()) {
                throw new CommandFailure("no ACL matches; see: " + cluster.command("acl", "list"));
            }
            Collection<AclBinding> deleted =
                    Await.result(admin.deleteAcls(exact).all());
            print(output, deleted);
            console.err().println("deleted " + Words.count(deleted.size(), "ACL"));
        }
    }

    @Command(name = "readers", description = "Show who may read a topic, and why.")
    void readers(
            @Parameters(paramLabel = "TOPIC", description = "The topic. It need not exist yet.") String topic,
            @Mixin ClusterOptions cluster,
            @Mixin OutputOptions output) {
        List<TopicReaders.Reader> readers;
        try (Admin admin = cluster.admin()) {
            readers = TopicReaders.of(admin, topic);
        }
        Table table = new Table("PRINCIPAL", "MAY READ", "FROM", "EXCEPT", "REASON");
        readers.forEach(one -> table.row(
                one.principal().equals(TopicReaders.OTHERS) ? "everybody else" : one.principal(),
                one.allowed() ? "yes" : "no",
                Words.commas(one.from()),
                Words.commas(one.except()),
                one.reason()));
        output.print(console.out(), readers, table::print);
    }

    private static List<AclBinding> find(Admin admin, Predicate<AclBinding> filter) {
        return Await.result(admin.describeAcls(AclBindingFilter.ANY).values()).stream()
                .filter(filter)
                .toList();
    }

    private void print(OutputOptions output, Collection<AclBinding> acls) {
        List<Row> rows = acls.stream()
                .map(Row::of)
                .sorted(Comparator.comparing(Row::principal)
                        .thenComparing(Row::resourceType)
                        .thenComparing(Row::name)
                        .thenComparing(Row::toString))
                .toList();
        Table table = new Table("PRINCIPAL", "PERMISSION", "OPERATION", "RESOURCE", "NAME", "PATTERN", "HOST");
        rows.forEach(row -> table.row(
                row.principal(),
                row.permission(),
                row.operation(),
                row.resourceType(),
                row.name(),
                row.patternType(),
                row.host()));
        output.print(console.out(), rows, table::print);
    }
}
