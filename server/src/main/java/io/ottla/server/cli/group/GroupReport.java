package io.ottla.server.cli.group;

import io.ottla.admin.group.DescribedGroup;
import io.ottla.admin.group.PartitionLag;
import io.ottla.admin.group.QueueCounts;
import io.ottla.admin.topic.DeadLetterTopic;
import io.ottla.limits.conventions.KeyWaits;
import io.ottla.server.cli.group.DeliveryOptions.Deliveries;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A group with its members and its partitions, as {@code ottla group describe} shows it.
 *
 * @param deadLetters null unless it is a share group that names a dead-letter topic
 * @param ownDeadLetters the topics that the nodes have created for a share group's dead letters
 * @param jobs of a share group's topics whose leaders have all told
 */
record GroupReport(
        String group,
        String state,
        String type,
        String protocol,
        String assignor,
        int coordinator,
        List<Member> members,
        List<Partition> partitions,
        @Nullable DeadLetterTopic deadLetters,
        List<DeadLetterTopic> ownDeadLetters,
        Map<String, QueueCounts> jobs) {

    /** A member and how many partitions it has. Only that of a streams group has tasks. */
    record Member(
            String memberId, String clientId, String host, int partitions, DescribedGroup.@Nullable Tasks tasks) {}

    /**
     * A partition that is assigned or has a committed offset; lag is absent until something was committed.
     *
     * @param committedOffset for a share group, its start offset
     * @param deliveries null unless it is a share group's, and its leader has told
     */
    record Partition(
            String topic,
            int partition,
            @Nullable Long committedOffset,
            @Nullable Long endOffset,
            @Nullable Long lag,
            @Nullable String memberId,
            @Nullable Long startOffset,
            @Nullable String note,
            @Nullable Deliveries deliveries) {}

    /** Asks the cluster for the dead letters of a share group. */
    static GroupReport of(
            Admin admin,
            DescribedGroup group,
            GroupOffsets offsets,
            Function<TopicPartition, Optional<Deliveries>> deliveries,
            List<QueueCounts.Partition> counted) {
        Map<TopicPartition, String> owners = new HashMap<>();
        group.members().forEach(member -> member.partitions().forEach(partition -> owners.put(partition, member.id())));
        List<Partition> partitions = new ArrayList<>();
        for (TopicPartition id : offsets.partitionsOf(group)) {
            PartitionLag place = offsets.place(group, id);
            // A share group's partition may be with several members.
            partitions.add(new Partition(
                    id.topic(),
                    id.partition(),
                    place.committed(),
                    place.end(),
                    place.lag(),
                    group.isShared() ? null : owners.get(id),
                    place.start(),
                    place.note(),
                    deliveries.apply(id).orElse(null)));
        }
        return new GroupReport(
                group.id(),
                group.state(),
                group.type().toString(),
                group.protocol(),
                group.assignor(),
                group.coordinator(),
                group.members().stream()
                        .map(one -> new Member(
                                one.id(),
                                one.clientId(),
                                one.host(),
                                one.partitions().size(),
                                one.tasks()))
                        .toList(),
                partitions,
                group.isShared() ? DeadLetterTopic.of(admin, group.id()).orElse(null) : null,
                group.isShared() ? DeadLetterTopic.ownOf(admin, group.id()) : List.of(),
                byTopic(counted));
    }

    private static Map<String, QueueCounts> byTopic(List<QueueCounts.Partition> counted) {
        Map<String, QueueCounts> jobs = new TreeMap<>();
        counted.stream()
                .filter(one -> one.startOffset() >= 0)
                .collect(Collectors.groupingBy(QueueCounts.Partition::topic))
                .forEach((topic, partitions) -> {
                    List<QueueCounts> known = partitions.stream()
                            .flatMap(one -> Stream.ofNullable(one.counts()))
                            .toList();
                    if (known.size() == partitions.size()) {
                        jobs.put(topic, QueueCounts.sum(known));
                    }
                });
        return jobs;
    }

    private static String words(QueueCounts counts) {
        QueueCounts.Dropped dropped = counts.dropped();
        Long ageMs = counts.oldestAgeMs();
        return counts.waiting() + " waiting"
                + (counts.heldBack() == 0
                        ? ""
                        : " (" + counts.heldBack()
                                + " held back, because too many are delayed, in flight or behind their keys)")
                + ", " + counts.held() + " held, " + counts.delayed() + " delayed"
                + (ageMs == null ? "" : ", the oldest for " + Words.seconds(ageMs / 1000.0))
                + "; dropped: " + dropped.rejected() + " rejected, " + dropped.deliveryLimit()
                + " at the delivery limit, "
                + dropped.retention() + " by retention";
    }

    void print(PrintStream out) {
        out.println(group + "  (" + state + ", " + kind() + ", " + Words.count(members.size(), "member")
                + ", coordinator " + coordinator + ")");
        if (!members.isEmpty()) {
            (is(GroupType.STREAMS) ? taskTable() : memberTable()).print(out);
        }
        if (!partitions.isEmpty()) {
            (is(GroupType.SHARE) ? queueTable() : offsetTable())
                    .withoutEmptyLastColumn()
                    .print(out);
        }
        for (DeadLetterTopic letters : Stream.concat(Stream.ofNullable(deadLetters), ownDeadLetters.stream())
                .toList()) {
            Long records = letters.records();
            out.println("Dead letters: " + letters.topic() + ", "
                    + (records == null
                            ? "which is missing or cannot be read"
                            : records + (records == 1 ? " record" : " records")));
        }
        jobs.forEach((topic, counts) -> {
            out.println("Jobs of " + topic + ": " + words(counts));
            KeyWaits waits = counts.keyWaits();
            if (waits != null && waits.jobs() > 0) {
                out.println("Waiting for their key: " + waits.jobs()
                        + waits.keys().stream()
                                .map(key -> "; " + key.jobs() + " behind '" + key.key() + "' at offset " + key.offset())
                                .collect(Collectors.joining()));
            }
            Long letters = counts.deadLetters();
            if (letters == null || letters > 0) {
                out.println("Open dead letters of " + topic + ": " + Objects.requireNonNullElse(letters, "unknown")
                        + "; 'ottla group redrive' lists them");
            }
        });
    }

    private boolean is(GroupType kind) {
        return type.equals(kind.toString());
    }

    /** The type, and for a classic group what its members are, where they are no consumers: "Classic connect". */
    private String kind() {
        return !is(GroupType.CLASSIC) || protocol.isEmpty() || protocol.equals("consumer")
                ? type
                : type + " " + protocol;
    }

    private Table memberTable() {
        Table table = new Table("MEMBER", "CLIENT", "HOST", "PARTITIONS");
        members.forEach(member -> table.row(member.memberId(), member.clientId(), host(member), member.partitions()));
        return table;
    }

    private Table taskTable() {
        Table table = new Table("MEMBER", "CLIENT", "HOST", "ACTIVE", "STANDBY", "WARM-UP");
        for (Member member : members) {
            DescribedGroup.Tasks tasks = Objects.requireNonNull(member.tasks());
            table.row(
                    member.memberId(),
                    member.clientId(),
                    host(member),
                    list(tasks.active()),
                    list(tasks.standby()),
                    list(tasks.warmup()));
        }
        return table;
    }

    private static String host(Member member) {
        return member.host().replaceFirst("^/", "");
    }

    private static String list(List<String> tasks) {
        return tasks.isEmpty() ? "-" : String.join(",", tasks);
    }

    private Table offsetTable() {
        Table table = new Table("TOPIC", "PARTITION", "COMMITTED", "END", "LAG", "MEMBER", "NOTE");
        partitions.forEach(one -> table.row(
                one.topic(),
                one.partition(),
                Words.orDash(one.committedOffset()),
                Words.orDash(one.endOffset()),
                Words.orDash(one.lag()),
                Words.orDash(one.memberId()),
                Words.orDash(one.note())));
        return table;
    }

    private Table queueTable() {
        Table table =
                new Table("TOPIC", "PARTITION", "START", "END", "LAG", "HELD", "DLQ-WAITING", "DLQ-WRITTEN", "NOTE");
        for (Partition one : partitions) {
            Optional<Deliveries> known = Optional.ofNullable(one.deliveries());
            table.row(
                    one.topic(),
                    one.partition(),
                    Words.orDash(one.committedOffset()),
                    Words.orDash(one.endOffset()),
                    Words.orDash(one.lag()),
                    Words.orDash(known.map(Deliveries::held).orElse(null)),
                    Words.orDash(known.map(Deliveries::deadLettersWaiting).orElse(null)),
                    Words.orDash(known.map(Deliveries::deadLettersWritten).orElse(null)),
                    Words.orDash(known.map(Deliveries::stall)
                            .map(reason -> "stalled: " + reason)
                            .orElse(one.note())));
        }
        return table;
    }
}
