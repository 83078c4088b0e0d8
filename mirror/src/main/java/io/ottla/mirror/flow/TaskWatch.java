package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import io.ottla.mirror.flow.progress.CopyEnd;
import io.ottla.mirror.flow.settings.FlowSettings;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.DescribeClassicGroupsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** What a task asks the clusters between two plans: the lag, open transactions, lost records, and the other members. */
record TaskWatch(Flow flow, String task, Cluster source, Cluster target) {
    private static final String SELECTION = "selection";
    private static final String CUT_OFF = "|cut-off|";
    private static final Pattern SELECTS = Pattern.compile("\\|selects-(\\w+)\\|");

    /** The part of a member's client id by which the others compare their files, and see that its node is cut off. */
    static String role(FlowSettings settings, String task, boolean cutOff) {
        return task + (cutOff ? CUT_OFF : "|") + "selects-" + settings.selection();
    }

    /** Measures the lag of the share's partitions. Only those with a leader are asked. */
    void measure(Set<TopicPartition> owned, Set<TopicPartition> withLeader) {
        Backlog backlog = flow.backlog();
        backlog.own(task, owned, System.currentTimeMillis()).forEach(this::clearProblems);
        source.ends(withLeader, IsolationLevel.READ_UNCOMMITTED)
                .forEach((partition, end) -> backlog.ends(partition, end.offset(), System.currentTimeMillis()));
        Map<TopicPartition, Long> stalled = new HashMap<>();
        for (TopicPartition partition : withLeader) {
            backlog.stalledAt(partition, System.currentTimeMillis())
                    .ifPresentOrElse(
                            offset -> stalled.put(partition, offset),
                            () -> flow.problems().clear("transaction in " + partition));
        }
        source.ends(stalled.keySet(), IsolationLevel.READ_COMMITTED).forEach((partition, stable) -> {
            if (stable.offset() <= stalled.getOrDefault(partition, -1L)) {
                flow.problems()
                        .report(
                                "transaction in " + partition,
                                "a transaction is open in " + flow.settings().source + " at offset " + stable.offset()
                                        + " and holds back all later records: end or abort it");
            }
        });
    }

    /** Whether all of these running partitions are known to have nothing to copy. Those that have nothing lose their problems. */
    boolean isCaughtUp(Set<TopicPartition> running) {
        long nowMs = System.currentTimeMillis();
        List<TopicPartition> idle = running.stream()
                .filter(partition -> flow.backlog().isCaughtUp(partition, nowMs))
                .toList();
        idle.forEach(this::clearProblems);
        return idle.size() == running.size();
    }

    private void clearProblems(TopicPartition partition) {
        Backlog.subjects(partition).forEach(flow.problems()::clear);
    }

    /** Whether a copy is shorter than what was committed. */
    boolean hasLostRecords(Map<TopicPartition, CopyEnd> committed) {
        Map<TopicPartition, Long> written = new HashMap<>();
        committed.forEach((partition, end) -> written.put(flow.rules().remote(partition), end.next()));
        return target.ends(written.keySet(), IsolationLevel.READ_UNCOMMITTED).entrySet().stream()
                .anyMatch(end -> end.getValue().offset() < written.getOrDefault(end.getKey(), -1L));
    }

    /** Reports members that select other topics. Each copies only its share of its own selection. */
    void compareSelections() {
        String group = flow.settings().taskGroup();
        String own = flow.settings().selection();
        Set<String> hosts = new TreeSet<>();
        try {
            for (MemberDescription member : members(flow.settings(), target)) {
                Matcher selects = SELECTS.matcher(member.clientId());
                if (selects.find() && !selects.group(1).equals(own)) {
                    hosts.add(member.host());
                }
            }
        } catch (KafkaException e) {
            return; // The last answer stands.
        }
        if (hosts.isEmpty()) {
            flow.problems().clear(SELECTION);
        } else {
            flow.problems()
                    .report(
                            SELECTION,
                            "processes at " + hosts + " share the group " + group
                                    + " but select or name topics differently, so some partitions are not copied: give all the same file, or"
                                    + " give the source another name in clusters");
        }
    }

    /** Whether the group has a member whose node reaches all leaders. */
    static boolean hasMemberThatIsNotCutOff(FlowSettings settings, Cluster target) {
        try {
            return members(settings, target).stream()
                    .anyMatch(member -> !member.clientId().contains(CUT_OFF));
        } catch (GroupIdNotFoundException e) {
            return false;
        }
    }

    private static Collection<MemberDescription> members(FlowSettings settings, Cluster target) {
        String group = settings.taskGroup();
        var described = target.admin()
                .describeClassicGroups(
                        List.of(group), new DescribeClassicGroupsOptions().timeoutMs(Cluster.PROBE_TIMEOUT_MS));
        return requireNonNull(result(described.all()).get(group)).members();
    }
}
