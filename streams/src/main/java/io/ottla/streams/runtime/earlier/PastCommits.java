package io.ottla.streams.runtime.earlier;

import io.ottla.streams.runtime.Instance;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** Reads the commits that tasks have made for the current inputs. They tell how the application ran before. */
final class PastCommits {
    private PastCommits() {}

    /** Leaves out offsets that a reset has set. Blocks. */
    static List<OffsetAndMetadata> of(Instance app) {
        return withResets(app).stream().filter(commit -> !isReset(commit)).toList();
    }

    static List<OffsetAndMetadata> withResets(Instance app) {
        return app.brokers().commits().entrySet().stream()
                .filter(commit -> app.plan().subtopologies().stream()
                        .anyMatch(part -> part.reads(commit.getKey().topic())))
                .map(Map.Entry::getValue)
                .toList();
    }

    static boolean isReset(OffsetAndMetadata commit) {
        return commit.metadata().isEmpty();
    }
}
