package io.ottla.console.api;

import io.ottla.admin.group.DescribedGroup;
import io.ottla.admin.group.PartitionLag;
import io.ottla.clients.KafkaResults;
import io.ottla.console.monitor.ClusterSample;
import io.ottla.console.monitor.LagHistory;
import io.ottla.console.records.OffsetLookup;
import io.ottla.parts.Trouble;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import io.ottla.web.metrics.ShareStats;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Groups with their members and their lag, now and over the last hour. An unknown lag is -1. */
record GroupViews(Backend backend) {
    /** The change is that of the lag over the last two minutes. A lag that only grows is a problem of the overview. */
    record GroupRow(
            String name,
            String state,
            @Nullable Integer members,
            long lag,
            @Nullable Long change,
            boolean growing,
            String type,
            boolean stalled) {}

    /** The sum over a topic. {@code notes} counts the partitions that have one. */
    record TopicRow(
            String topic,
            int partitions,
            long lag,
            @Nullable Long change,
            long notes) {}

    /** A page of groups. It is incomplete if a coordinator did not answer. */
    record Groups(List<GroupRow> data, int total, int page, int pageSize, boolean incomplete) {}

    private record Listing(Collection<GroupListing> groups, boolean incomplete) {
        static Listing of(Admin admin) {
            ListGroupsResult answers = admin.listGroups(new ListGroupsOptions().timeoutMs(OffsetLookup.TIMEOUT_MS));
            return new Listing(
                    KafkaResults.result(answers.valid()).stream()
                            .filter(Listing::readsTopics)
                            .toList(),
                    !KafkaResults.result(answers.errors()).isEmpty());
        }

        /** A classic group may have other members, such as Connect's workers. */
        private static boolean readsTopics(GroupListing group) {
            return group.type().orElse(GroupType.CLASSIC) != GroupType.CLASSIC
                    || group.protocol().isEmpty()
                    || group.protocol().equals("consumer");
        }
    }

    record MemberRow(
            String id,
            String client,
            String host,
            Map<String, List<Integer>> assignment,
            DescribedGroup.@Nullable Tasks tasks) {}

    record OffsetRow(
            String topic,
            int partition,
            @Nullable Long committed,
            @Nullable Long end,
            long lag,
            @Nullable String client,
            @Nullable Long start,
            @Nullable String note) {}

    record Group(
            String state,
            long lag,
            boolean mayReset,
            List<MemberRow> members,
            Page<OffsetRow> offsets,
            List<TopicRow> topics,
            @Nullable Long change,
            boolean growing,
            String type) {}

    List<Endpoint> all() {
        Right describe = Parameters.onGroup(AclOperation.DESCRIBE);
        return List.of(
                backend.get("/groups", "List groups by page", this::list)
                        .asking("search", "sort", "page", "page_size")
                        .answering("ConsoleGroups")
                        .needs(Right.NONE),
                backend.get("/group", "Show a group's members and a page of its offsets", this::one)
                        .asking("group", "sort", "page", "page_size")
                        .answering("ConsoleGroup")
                        .needs(describe),
                backend.getMonitored("/group/lag", "Show a group's lag over the last hour", this::history)
                        .asking("group", "topic", "partition")
                        .answering("ConsolePoints")
                        .needs(describe),
                backend.get("/group/topology", "Show a streams group's subtopologies and their tasks", this::topology)
                        .asking("group")
                        .answering("ConsoleGroupTopology")
                        .needs(describe),
                new GroupDelays(backend).endpoint(),
                new GroupDeliveries(backend).endpoint());
    }

    private Groups list(Call call) {
        Predicate<String> search = Parameters.search(call);
        ClusterSample sample = backend.monitor().sample();
        Map<String, Integer> members = new HashMap<>();
        sample.nodes().values().forEach(node -> members.putAll(node.members()));
        Map<String, Long> lags = new HashMap<>();
        sample.lags().stream()
                .filter(lag -> Backend.sees(call, lag.topic()))
                .forEach(lag -> lags.merge(lag.group(), lag.records(), ClusterSample::addLags));
        Set<String> growing = sample.inTrouble(Trouble.LAG);
        Set<String> stalled = sample.queues()
                .filter(one -> one.stall() != null)
                .map(ShareStats.Partition::group)
                .collect(Collectors.toSet());
        Listing listed = backend.withAdmin(call, Listing::of);
        List<GroupRow> rows = listed.groups().stream()
                .filter(group -> search.test(group.groupId())
                        && call.rights().may(AclOperation.DESCRIBE, AclResource.group(group.groupId())))
                .map(group -> new GroupRow(
                        group.groupId(),
                        group.groupState().orElse(GroupState.UNKNOWN).toString(),
                        members.get(group.groupId()),
                        lags.getOrDefault(group.groupId(), -1L),
                        null,
                        growing.contains(group.groupId()),
                        group.type().orElse(GroupType.CLASSIC).toString(),
                        stalled.contains(group.groupId())))
                .sorted(Comparator.comparing(GroupRow::name))
                .toList();
        Page<GroupRow> shown = page(call, rows, GroupRow::lag)
                .map(row -> new GroupRow(
                        row.name(),
                        row.state(),
                        row.members(),
                        row.lag(),
                        change(call, row.name()),
                        row.growing(),
                        row.type(),
                        row.stalled()));
        return new Groups(shown.data(), shown.total(), shown.page(), shown.pageSize(), listed.incomplete());
    }

    private Group one(Call call) {
        GroupReader reader = new GroupReader(backend, call);
        DescribedGroup group =
                reader.describe().orElseThrow(() -> HttpError.of(404, "Group " + reader.name() + " does not exist"));
        Map<TopicPartition, String> owners = new HashMap<>();
        group.members()
                .forEach(member -> member.partitions().forEach(partition -> owners.put(partition, member.clientId())));
        Map<TopicPartition, Long> committed = reader.committed();
        // A task need not have a partition in each of its source topics.
        owners.keySet().removeIf(one -> group.type() == GroupType.STREAMS && !exists(one));
        Set<TopicPartition> partitions = Stream.concat(committed.keySet().stream(), owners.keySet().stream())
                .filter(partition -> Backend.sees(call, partition.topic()))
                .collect(Collectors.toSet());
        List<OffsetRow> rows = reader.places(partitions).entrySet().stream()
                .map(place -> offsetRow(
                        place.getKey(), place.getValue(), group.isShared() ? null : owners.get(place.getKey())))
                .toList();
        List<TopicRow> topics = new ArrayList<>();
        rows.stream()
                .collect(Collectors.groupingBy(OffsetRow::topic, TreeMap::new, Collectors.toList()))
                .forEach((topic, own) -> topics.add(new TopicRow(
                        topic,
                        own.size(),
                        lag(own),
                        backend.monitor()
                                .lags()
                                .change(
                                        System.currentTimeMillis(),
                                        new LagHistory.Series(reader.name(), topic, LagHistory.ALL)),
                        own.stream().filter(row -> row.note() != null).count())));
        return new Group(
                group.state(),
                lag(rows),
                call.rights().may(AclOperation.READ, AclResource.group(reader.name())),
                group.members().stream()
                        .map(member -> memberRow(member, partitions))
                        .sorted(Comparator.comparing(MemberRow::id))
                        .toList(),
                page(call, rows, OffsetRow::lag),
                topics,
                change(call, reader.name()),
                backend.monitor().latest().inTrouble(Trouble.LAG).contains(reader.name()),
                group.type().toString());
    }

    private StreamsTopology topology(Call call) {
        String group = Parameters.group(call);
        return StreamsTopology.of(backend.ask(
                call,
                admin -> admin.describeStreamsGroups(List.of(group))
                        .describedGroups()
                        .get(group)));
    }

    private boolean exists(TopicPartition partition) {
        return backend.node()
                .facts()
                .topic(partition.topic())
                .filter(topic -> partition.partition() < topic.partitions().size())
                .isPresent();
    }

    private static long lag(List<OffsetRow> rows) {
        return rows.stream()
                .filter(row -> row.committed() != null)
                .mapToLong(OffsetRow::lag)
                .reduce(ClusterSample::addLags)
                .orElse(-1);
    }

    private @Nullable Long change(Call call, String group) {
        return backend.monitor()
                .lags()
                .change(
                        System.currentTimeMillis(),
                        series -> series.partition() == LagHistory.ALL
                                && series.group().equals(group)
                                && Backend.sees(call, series.topic()));
    }

    private static OffsetRow offsetRow(TopicPartition id, PartitionLag place, @Nullable String client) {
        long lag = Objects.requireNonNullElse(place.lag(), -1L);
        return new OffsetRow(
                id.topic(), id.partition(), place.committed(), place.end(), lag, client, place.start(), place.note());
    }

    private static MemberRow memberRow(DescribedGroup.Member member, Set<TopicPartition> visible) {
        Map<String, List<Integer>> assignment = new TreeMap<>();
        member.partitions().stream()
                .filter(visible::contains)
                .sorted(GroupReader.BY_NAME)
                .forEach(one -> assignment
                        .computeIfAbsent(one.topic(), topic -> new ArrayList<>())
                        .add(one.partition()));
        return new MemberRow(
                member.id(), member.clientId(), member.host().replaceFirst("^/", ""), assignment, member.tasks());
    }

    private static <T> Page<T> page(Call call, List<T> byName, ToLongFunction<T> lag) {
        boolean byLag = Parameters.choice(call, "sort", "name", "lag").equals("lag");
        return Page.of(
                call,
                byLag
                        ? byName.stream()
                                .sorted(Comparator.<T>comparingLong(lag).reversed())
                                .toList()
                        : byName);
    }

    private Map<String, Object> history(Call call) {
        String group = Parameters.group(call);
        Optional<String> topic = call.query("topic");
        long partition = call.queryNumber("partition").orElse((long) LagHistory.ALL);
        long nowMs = backend.monitor().sample().timeMs();
        return Map.of(
                "points",
                backend.monitor()
                        .lags()
                        .read(
                                nowMs,
                                series -> series.group().equals(group)
                                        && series.partition() == partition
                                        && topic.orElse(series.topic()).equals(series.topic())
                                        && Backend.sees(call, series.topic())));
    }
}
