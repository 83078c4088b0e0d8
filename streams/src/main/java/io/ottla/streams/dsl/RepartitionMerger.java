package io.ottla.streams.dsl;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.streams.TopologyConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the repartitions that follow one change of key, with no change of value between, by one directly below that
 * change. The result is Kafka's graph, also where that is unwise: it takes process() for a step that changes nothing.
 */
final class RepartitionMerger {
    private static final Logger LOG = LoggerFactory.getLogger(RepartitionMerger.class);

    private final Wiring wiring;
    /** The repartitions that each change of key or merge answers for. */
    private final Map<Step, List<Step>> byCause = new LinkedHashMap<>();

    private final List<String> passedProcessors = new ArrayList<>();

    private RepartitionMerger(Wiring wiring) {
        this.wiring = wiring;
    }

    /** Returns how many repartitions it made. Empty, with the wiring spoilt, for a shape at which Kafka's optimizer fails. */
    static OptionalInt apply(Wiring wiring) {
        RepartitionMerger merger = new RepartitionMerger(wiring);
        merger.findCauses();
        merger.handToMerges();
        for (var cause : merger.byCause.entrySet()) {
            if (!merger.merge(cause.getKey(), cause.getValue())) {
                return OptionalInt.empty();
            }
        }
        if (!merger.passedProcessors.isEmpty()) {
            LOG.warn(
                    "topology.optimization moves a repartition above {}, as Kafka Streams does. Results are wrong if such a"
                            + " processor changes keys. A new application can prevent it with {}=true in its TopologyConfig",
                    merger.passedProcessors,
                    TopologyConfig.InternalConfig.ENABLE_PROCESS_PROCESSVALUE_FIX);
        }
        return OptionalInt.of(merger.byCause.size());
    }

    private void findCauses() {
        for (Step step : wiring.steps()) {
            if (step.changesKey) {
                byCause.put(step, new ArrayList<>());
            } else if (step.mergeable()) {
                wiring.find(step, above -> above.changesKey || above.changesValue)
                        .map(byCause::get)
                        .ifPresent(repartitions -> repartitions.add(step));
            }
        }
    }

    /** A merge takes over from each change of key above it whose repartitions all lie below it. */
    private void handToMerges() {
        Map<Step, List<Step>> changes = new LinkedHashMap<>(byCause);
        for (Step merge : wiring.steps().stream().filter(step -> step.merges).toList()) {
            List<Step> taken = new ArrayList<>();
            changes.forEach((change, repartitions) -> {
                if (wiring.below(change, merge).isPresent()
                        && repartitions.stream()
                                .allMatch(step -> wiring.below(merge, step).isPresent())) {
                    taken.addAll(repartitions);
                    byCause.remove(change);
                }
            });
            byCause.put(merge, taken);
        }
        byCause.values().removeIf(List::isEmpty);
    }

    /** Fails if a repartition no longer descends from its cause, because it shares the way there with an earlier one. */
    private boolean merge(Step cause, List<Step> replaced) {
        Step merged = Shuffle.merged(replaced, cause);
        for (Step step : replaced) {
            Optional<Step> branch = wiring.below(cause, step);
            if (branch.isEmpty()) {
                return false;
            }
            wiring.find(step, above -> above.runsProcessor || above == cause)
                    .filter(above -> above != cause)
                    .ifPresent(processor -> passedProcessors.add(processor.name));
            wiring.move(branch.get(), cause, merged);
            wiring.replace(step, wiring.parents(step).get(0));
        }
        wiring.insertBelow(cause, merged);
        return true;
    }
}
