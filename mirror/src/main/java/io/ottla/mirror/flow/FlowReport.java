package io.ottla.mirror.flow;

import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.job.Sample;
import io.ottla.parts.Trouble;
import io.ottla.parts.stall.Stall;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one flow in one process, as {@code GET /mirror/flows} shows it.
 *
 * @param lag the source offsets that are not copied yet; null if that is unknown for a partition
 * @param stalled {@code since} and {@code reason}; null if the flow is not stalled
 */
public record FlowReport(
        String source,
        String target,
        boolean enabled,
        Map<String, String> problems,
        List<Sample> metrics,
        @Nullable Long lag,
        @Nullable Map<String, String> stalled) {
    static FlowReport of(Flow flow) {
        FlowSettings settings = flow.settings();
        long nowMs = System.currentTimeMillis();
        OptionalLong lag = flow.backlog().lag(nowMs);
        return new FlowReport(
                settings.source,
                settings.target,
                settings.copies(),
                flow.problems().current(),
                flow.metrics().samples(nowMs),
                lag.isPresent() ? Long.valueOf(lag.getAsLong()) : null,
                flow.stall().map(Stall::document).orElse(null));
    }

    /** Its stall, then its problems. */
    Stream<Trouble> troubles() {
        String name = source + "->" + target;
        return Stream.concat(
                Stream.ofNullable(stalled)
                        .map(stall -> new Trouble(
                                Trouble.FLOW,
                                name,
                                String.valueOf(stall.get("reason")),
                                Instant.parse(String.valueOf(stall.get("since")))
                                        .toEpochMilli())),
                problems.entrySet().stream()
                        .map(problem -> new Trouble(Trouble.FLOW, name, problem.getKey() + ": " + problem.getValue())));
    }
}
