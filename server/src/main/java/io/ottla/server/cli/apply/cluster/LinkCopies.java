package io.ottla.server.cli.apply.cluster;

import io.ottla.admin.Visibility;
import io.ottla.mirror.link.acls.AclSync;
import io.ottla.mirror.link.admin.Link;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;

/**
 * Sorts out the topics, subjects and ACLs that came through a link. While they follow their source, they belong to the link.
 * After a failover or a promote they may be the only copy, and the files of a standby do not name them yet.
 *
 * <p>A link notes an ACL before it creates it, so the links are read after the items. Blocks.
 */
record LinkCopies(Admin admin, Remarks remarks) {
    /** The items that no link keeps up to date. */
    List<Item> forExport(List<Item> items) {
        List<Copies> links = links();
        return items.stream()
                .filter(item -> links.stream().noneMatch(link -> link.follows(item.key())))
                .toList();
    }

    /** The items without the copies that would be pruned. A copy that no longer follows its source is noted as a difference. */
    List<Item> forPlan(List<Item> present, List<Item> files, Scope prune) {
        List<Item> rest = new ArrayList<>(present);
        Set<Key> named = files.stream().map(Item::key).collect(Collectors.toSet());
        for (Copies link : prune.isEmpty() ? List.<Copies>of() : links()) {
            rest.removeIf(item ->
                    !named.contains(item.key()) && prune.covers(item.key().scopedName()) && spares(link, item));
        }
        return rest;
    }

    private boolean spares(Copies link, Item item) {
        if (item.isAbsent() || !link.has(item.key())) {
            return false;
        }
        if (!link.follows(item.key())) {
            remarks.neededLinks().add(link.name());
            remarks.lasting()
                    .add(item.key().title() + ": it came through link " + link.name()
                            + " and no longer follows it; add it to the files, or delete it by hand");
        }
        return true;
    }

    private List<Copies> links() {
        LinkAdmin links = new LinkAdmin(admin);
        return links.isOttla() && Visibility.ofCluster(admin)
                ? links.links().keySet().stream()
                        .map(name -> Copies.of(links, name))
                        .toList()
                : List.of();
    }

    /**
     * What one link has copied.
     *
     * @param former the topics that have failed over or were promoted
     */
    private record Copies(
            String name, Set<String> mirrors, Set<String> former, Predicate<AclBinding> acls, boolean syncsAcls) {
        static Copies of(LinkAdmin links, String name) {
            List<String> topics = links.topicsOf(name);
            Set<String> mirrors = links.mirrors(topics).values().stream()
                    .filter(MirrorTopic::isLinked)
                    .map(MirrorTopic::name)
                    .collect(Collectors.toSet());
            Link link = links.link(name);
            return new Copies(
                    name,
                    mirrors,
                    topics.stream().filter(topic -> !mirrors.contains(topic)).collect(Collectors.toSet()),
                    AclSync.copiesOf(link),
                    link.settings().syncsAcls() && (topics.isEmpty() || !mirrors.isEmpty()));
        }

        boolean has(Key key) {
            return key instanceof Key.Acl acl ? acls.test(acl.binding()) : isIn(mirrors, key) || isIn(former, key);
        }

        boolean follows(Key key) {
            return key instanceof Key.Acl acl
                    ? syncsAcls
                            && has(key)
                            && !LinkSettings.covers(acl.binding().pattern(), former)
                    : isIn(mirrors, key);
        }

        private static boolean isIn(Set<String> topics, Key key) {
            return switch (key.kind()) {
                case TOPICS -> topics.contains(key.name());
                case SUBJECTS -> topics.contains(LinkSettings.SCHEMAS);
                default -> false;
            };
        }
    }
}
