package io.ottla.server.cli.apply.cluster;

import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Kind;
import io.ottla.server.cli.apply.state.Plan;
import io.ottla.server.cli.apply.state.Scope;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.Present;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** One run's view of a cluster, over all its sections. Blocks. */
public final class Cluster {
    private final Target target;
    private final Remarks remarks = new Remarks();
    private final Map<Kind, Section> sections = new EnumMap<>(Kind.class);

    /** It asks nothing yet. */
    public Cluster(Target target) {
        this.target = target;
        for (Kind kind : Kind.values()) {
            sections.put(
                    kind,
                    switch (kind) {
                        case SETTINGS, GROUPS -> new SettingSection(kind, target.admin(), remarks);
                        case USERS -> new UserSection(target, remarks);
                        case ACLS -> new AclSection(target, remarks);
                        case QUOTAS -> new QuotaSection(target.admin(), remarks);
                        case SUBJECTS -> new SubjectSection(target, remarks);
                        case TOPICS -> new TopicSection(target.admin(), remarks);
                        case LINKS -> new LinkSection(target, remarks);
                        case CONNECTORS -> new ConnectorSection(target, remarks);
                    });
        }
    }

    /** What the calls so far have found. */
    public Remarks remarks() {
        return remarks;
    }

    /** The items of these kinds in the scope. */
    public List<Item> export(Set<Kind> kinds, Scope scope) {
        requireLogin();
        List<Item> all = kinds.stream()
                .flatMap(kind -> listed(kind, section -> section.export(scope)).stream())
                .flatMap(List::stream)
                .filter(item -> scope.covers(item.key().scopedName()))
                .toList();
        return new LinkCopies(target.admin(), remarks).forExport(all);
    }

    /** Reads what the files name and what may be pruned, and compares. */
    public Plan plan(List<Item> files, Set<Kind> kinds, Scope prune) {
        requireLogin();
        List<Item> present = new ArrayList<>();
        for (Kind kind : kinds) {
            Map<String, Item> wanted = new TreeMap<>();
            files.stream().filter(item -> item.key().kind() == kind).forEach(item -> wanted.put(item.name(), item));
            Optional<List<Item>> all =
                    prune.isEmpty() ? Optional.empty() : listed(kind, section -> section.read(wanted, prune));
            all.ifPresent(present::addAll);
            if (all.isEmpty() && !wanted.isEmpty()) {
                remarks.attempt(
                        wanted.values().iterator().next(),
                        () -> present.addAll(Present.in(sections, kind).read(wanted, Scope.NONE)));
            }
        }
        return Plan.of(files, new LinkCopies(target.admin(), remarks).forPlan(present, files, prune), prune);
    }

    /** Whether the caller's login is void after this change. */
    public boolean endsLogin(Change change) {
        return change.key().kind() == Kind.USERS
                && change.action() == Change.Action.UPDATE
                && target.isCaller(change.key().name());
    }

    /** A refused login is one failure, and not one of each section. */
    private void requireLogin() {
        var _ = target.brokers();
    }

    private Optional<List<Item>> listed(Kind kind, Function<Section, List<Item>> listing) {
        if ((kind == Kind.SUBJECTS || kind == Kind.CONNECTORS)
                && !target.address().isNamed(target.options())
                && !new LinkAdmin(target.admin()).isOttla()) {
            remarks.warnings()
                    .add("the " + kind.section() + " beside this Kafka cluster are listed only with --url URL");
            return Optional.empty();
        }
        try {
            return Optional.of(listing.apply(Present.in(sections, kind)));
        } catch (UnsupportedVersionException older) {
            remarks.warnings().add("this version of Kafka cannot list the section '" + kind.section() + "'");
            return Optional.empty();
        } catch (AuthorizationException | CommandFailure failure) {
            remarks.unseen().add(kind.section() + ": " + FailureMessages.of(failure));
            return Optional.empty();
        }
    }

    /** Makes the changes of a {@link Plan#steps step}. A dry run checks them, and notes their losses. */
    public void change(List<Change> step, boolean dryRun) {
        Change first = step.getFirst();
        remarks.attempt(
                first.item(), () -> Present.in(sections, first.key().kind()).change(step, dryRun));
    }
}
