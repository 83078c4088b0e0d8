package io.ottla.multinode.faults;

import io.ottla.multinode.connect.ConnectLoad;
import io.ottla.multinode.connect.CopyLoad;
import io.ottla.multinode.streams.WordCountLoad;
import io.ottla.multinode.workload.BalancerLoad;
import io.ottla.multinode.workload.Load;
import io.ottla.multinode.workload.OrderedQueueLoad;
import io.ottla.multinode.workload.QueueWorkload;
import io.ottla.multinode.workload.ScheduleWorkload;
import io.ottla.multinode.workload.Upserts;
import io.ottla.multinode.workload.Workload;
import io.ottla.multinode.workload.readers.HttpReadersLoad;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;

/** The workloads that a run can have. A part of the product adds its own here. Each has a topic of the name that it is given. */
enum Loads {
    RECORDS((stage, topic) ->
            Workload.replicated(stage.cluster(), topic, stage.nodes().size(), traffic(stage, true))),
    /** The same without transactions. */
    PLAIN((stage, topic) ->
            Workload.replicated(stage.cluster(), topic, stage.nodes().size(), traffic(stage, false))),
    COMPACTED((stage, topic) -> new Upserts(stage.cluster(), topic, traffic(stage, false))),
    TIERED((stage, topic) -> Workload.tiered(stage.cluster(), topic, 3, traffic(stage, true))),
    /** Like {@link #RECORDS}. The nodes' default has this topic and those of all other loads replicate through the store. */
    RELAYED((stage, topic) ->
            Workload.replicated(stage.cluster(), topic, stage.nodes().size(), traffic(stage, true))),
    BALANCER((stage, topic) -> new BalancerLoad(stage.cluster(), topic)),
    QUEUE((stage, topic) -> new QueueWorkload(stage.cluster(), topic, traffic(stage, false))),
    ORDERED((stage, topic) -> new OrderedQueueLoad(stage.cluster(), topic, traffic(stage, false))),
    SCHEDULED((stage, topic) -> new ScheduleWorkload(topic, traffic(stage, true))),
    READERS((stage, topic) -> new HttpReadersLoad(stage.cluster(), topic, traffic(stage, true))),
    STREAMS((stage, topic) -> WordCountLoad.start(topic, traffic(stage, false))),
    CONNECT((stage, topic) -> new ConnectLoad(stage.cluster(), stage.unequalNodes(), topic, traffic(stage, false))),
    LINK((stage, topic) -> new CopyLoad.OfLink(stage.cluster(), stage.unequalNodes(), topic, traffic(stage, false))),
    FLOW((stage, topic) -> new CopyLoad.OfFlow(stage.cluster(), stage.unequalNodes(), topic, traffic(stage, false)));

    /** These loads need the plugin, a second cluster or the settings of a flow. */
    static final Set<Loads> ON_UNEQUAL_NODES = Set.of(CONNECT, LINK, FLOW);

    private static final int RECORDS_PER_SECOND = 200;

    private final BiFunction<Stage, String, Load> start;

    Loads(BiFunction<Stage, String, Load> start) {
        this.start = start;
    }

    Load start(Stage stage, String topic) {
        return start.apply(stage, topic);
    }

    private static Workload.Traffic traffic(Stage stage, boolean transactional) {
        return new Workload.Traffic(
                stage.bootstrap(),
                stage.isEased() ? RECORDS_PER_SECOND / 4 : RECORDS_PER_SECOND,
                transactional,
                stage.slowdown());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
