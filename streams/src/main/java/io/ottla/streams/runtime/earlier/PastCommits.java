package io.ottla.streams.runtime.earlier;

import io.ottla.streams.runtime.Instance;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/** Reads the commits that tasks have made for the current inputs. They tell how the application ran before. */
final class PastCommits {
    private PastCommits() {}

    /** Leaves out offsets that a reset has set, which have no metadata. Blocks. */
    static List<OffsetAndMetadata> of(Instance app) {
        return app.brokers().commits().entrySet().stream()
                .filter(commit -> !commit.getValue().metadata().isEmpty()
                        && app.plan().subtopologies().stream()
                                .anyMatch(part -> part.reads(commit.getKey().topic())))
                .map(Map.Entry::getValue)
                .toList();
    }
}
