package io.ottla.multinode.faults;

import io.ottla.multinode.connect.PipelineLoad;
import io.ottla.multinode.streams.WordCountLoad;
import io.ottla.multinode.workload.Load;
import io.ottla.multinode.workload.QueueWorkload;
import io.ottla.multinode.workload.Workload;
import java.util.Locale;
import java.util.function.BiFunction;

/** The workloads that a run can have. A part of the product adds its own here. Each has a topic of the name that it is given. */
enum Loads {
    RECORDS((stage, topic) ->
            Workload.replicated(stage.cluster(), topic, stage.nodes().size(), traffic(stage))),
    TIERED((stage, topic) -> Workload.tiered(stage.cluster(), topic, 3, traffic(stage))),
    QUEUE((stage, topic) -> new QueueWorkload(stage.cluster(), topic, stage.bootstrap())),
    STREAMS((stage, topic) -> new WordCountLoad(topic, stage.bootstrap())),
    PIPELINE((stage, topic) -> new PipelineLoad(stage.cluster(), stage.unequalNodes(), topic, stage.bootstrap()));

    private static final int RECORDS_PER_SECOND = 200;

    private final BiFunction<Stage, String, Load> start;

    Loads(BiFunction<Stage, String, Load> start) {
        this.start = start;
    }

    Load start(Stage stage, String topic) {
        return start.apply(stage, topic);
    }

    private static Workload.Traffic traffic(Stage stage) {
        return new Workload.Traffic(stage.bootstrap(), RECORDS_PER_SECOND);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
