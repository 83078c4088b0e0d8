package io.ottla.server.check;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.ottla.actors.checking.RequestedCheck.Progress;
import java.util.List;
import java.util.function.ToLongFunction;

/** How far a check has come on each broker that has a replica of its partitions. */
public record CheckReport(String id, List<Share> nodes) {
    /** Where checks are begun; their reports are below it. */
    public static final String PATH = "/log-checks";

    /** Reads and writes reports. */
    public static final ObjectMapper MAPPER = new ObjectMapper()
            .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** One broker's part. */
    public record Share(int node, Progress progress) {
        static Share failed(int node, String why) {
            return new Share(node, new Progress(0, 0, 0, 0, List.of(), true, why));
        }
    }

    /** Whether no broker reads any more. */
    public boolean hasEnded() {
        return nodes.stream().allMatch(share -> share.progress().finished());
    }

    /** Whether every replica was read, and is intact. */
    public boolean passed() {
        return sum(Progress::faults) == 0
                && nodes.stream().allMatch(share -> share.progress().failure() == null);
    }

    /** One figure over all brokers. */
    public long sum(ToLongFunction<Progress> figure) {
        return nodes.stream().map(Share::progress).mapToLong(figure).sum();
    }
}
