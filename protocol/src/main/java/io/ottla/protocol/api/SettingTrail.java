package io.ottla.protocol.api;

import io.ottla.actors.config.catalogue.Catalogue;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.metadata.Links;
import io.ottla.limits.logging.AuditLog.Change;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.jspecify.annotations.Nullable;

/** Reads the changes of settings, links and mirrors for {@link Audited}. It shows a value only if it knows that it is no secret. */
final class SettingTrail {
    private static final Pattern SHOWN_OF_LINKS = Pattern.compile(
            "action|force|link|partitions|replication\\.factor|bootstrap\\.servers|source\\.cluster\\.id|security\\.protocol"
                    + "|sasl\\.mechanism|(topics|groups)(\\.exclude)?|(consumer\\.offset|schemas|acl)\\.sync\\.enable"
                    + "|acl\\.(principals|resource\\.types|scope)");

    /** A link's keeper stores its progress as settings of the link. Only the orders to promote and to swap are changes. */
    private static final String NOTE = "keeper.";

    private static final Pattern ORDER = Pattern.compile("keeper\\.(promote|swap)\\.[0-9a-f-]+");

    private SettingTrail() {}

    /** {@code name} ends in {@code .append} or {@code .subtract} for those operations. A null value removes the setting. */
    private record Entry(
            String setting, String name, @Nullable String value) {
        static Entry of(String setting, byte operation, @Nullable String value) {
            OpType type = OpType.forId(operation);
            return type == OpType.APPEND || type == OpType.SUBTRACT
                    ? new Entry(setting, setting + "." + type.name().toLowerCase(Locale.ROOT), value)
                    : new Entry(setting, setting, type == OpType.DELETE ? null : value);
        }

        void addTo(Change change, Predicate<String> isShown) {
            if (value == null || isShown.test(setting)) {
                change.with(name, value);
            } else {
                change.withHidden(name);
            }
        }
    }

    static void replaced(AlterConfigsRequestData request, AlterConfigsResponseData response, Audited.Trail trail) {
        if (request.validateOnly()) {
            return;
        }
        var asked = Audited.index(request.resources(), one -> resource(one.resourceType(), one.resourceName()));
        for (var result : response.responses()) {
            ConfigResource resource = resource(result.resourceType(), result.resourceName());
            trail.add(
                    result.errorCode(),
                    () -> settings(
                            "Replace",
                            resource,
                            asked.apply(resource).configs().stream()
                                    .map(one -> new Entry(one.name(), one.name(), one.value()))
                                    .toList()));
        }
    }

    static void changed(
            IncrementalAlterConfigsRequestData request,
            IncrementalAlterConfigsResponseData response,
            Audited.Trail trail) {
        if (request.validateOnly()) {
            return;
        }
        var asked = Audited.index(request.resources(), one -> resource(one.resourceType(), one.resourceName()));
        for (var result : response.responses()) {
            ConfigResource resource = resource(result.resourceType(), result.resourceName());
            List<Entry> entries = asked.apply(resource).configs().stream()
                    .map(one -> Entry.of(one.name(), one.configOperation(), one.value()))
                    .toList();
            if (resource.type() == ConfigResource.Type.TOPIC && Links.isPath(resource.name())) {
                link(result.errorCode(), resource.name(), entries, trail);
            } else {
                trail.add(result.errorCode(), () -> settings("Change", resource, entries));
            }
        }
    }

    static void addOfTopic(Change change, String setting, @Nullable String value) {
        new Entry(setting, setting, value).addTo(change, shownBy(Catalogue.TOPIC));
    }

    private static ConfigResource resource(byte type, String name) {
        return new ConfigResource(ConfigResource.Type.forId(type), name);
    }

    private static Change settings(String verb, ConfigResource resource, List<Entry> entries) {
        String name = resource.name();
        return switch (resource.type()) {
            case TOPIC ->
                describe(
                        verb + "TopicSettings",
                        name,
                        entries,
                        name.equals(BalanceRun.PLACE.name()) ? order -> true : shownBy(Catalogue.TOPIC));
            case BROKER -> describe(verb + "BrokerSettings", name, entries, shownBy(Catalogue.BROKER));
            case GROUP -> describe(verb + "GroupSettings", name, entries, shownBy(Catalogue.GROUP));
            case CLIENT_METRICS -> describe(verb + "ClientMetrics", name, entries, shownBy(Catalogue.CLIENT_METRICS));
            case BROKER_LOGGER -> describe(verb + "LogLevels", name, entries, logger -> true);
            case UNKNOWN -> describe(verb + "Settings", name, entries, any -> false);
        };
    }

    private static void link(short errorCode, String path, List<Entry> entries, Audited.Trail trail) {
        List<Entry> changes = entries.stream()
                .filter(one -> !one.setting().startsWith(NOTE)
                        || (one.value() != null && ORDER.matcher(one.setting()).matches()))
                .toList();
        boolean onlyNotes = changes.size() < entries.size()
                && changes.stream().allMatch(one -> one.setting().equals(Links.ACTION) && "update".equals(one.value()));
        if (!onlyNotes) {
            trail.add(
                    errorCode,
                    () -> describe(
                            path.startsWith(Links.LINKS) ? "ChangeLink" : "ChangeMirror",
                            path.substring(path.indexOf('/', 1) + 1),
                            changes,
                            SettingTrail::isShownOfLink));
        }
    }

    private static boolean isShownOfLink(String setting) {
        return setting.startsWith(Links.TOPIC_SETTING)
                ? shownBy(Catalogue.TOPIC).test(setting.substring(Links.TOPIC_SETTING.length()))
                : SHOWN_OF_LINKS.matcher(setting).matches()
                        || ORDER.matcher(setting).matches();
    }

    private static Predicate<String> shownBy(Catalogue catalogue) {
        return name ->
                catalogue.find(name).filter(setting -> !setting.sensitive()).isPresent();
    }

    private static Change describe(String action, String resource, List<Entry> entries, Predicate<String> isShown) {
        Change change = new Change(action, resource);
        entries.forEach(entry -> entry.addTo(change, isShown));
        return change;
    }
}
