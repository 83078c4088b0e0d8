package io.ottla.multinode.connect;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * What happens to one connector between two portions of records: a fault in one method of its plugin, and an action.
 *
 * @param records in each partition and portion
 */
record TwinCase(Plugin plugin, String method, String kind, Action action, int records) {
    enum Plugin {
        SOURCE("poll", "poll", "commit", "commitRecord"),
        /** Several of its records have one offset. */
        SHARING_SOURCE("midway", "midway", "midway", "poll"),
        WRITING_SINK("put", "put", "open", "close"),
        BUFFERING_SINK("put", "flush", "flush", "open", "close");

        private final List<String> methods;

        Plugin(String... own) {
            methods = Stream.concat(
                            Stream.of(own),
                            Stream.of("start", "stop", "startConnector", "taskConfigs", "stopConnector"))
                    .toList();
        }

        boolean isSource() {
            return this == SOURCE || this == SHARING_SOURCE;
        }
    }

    enum Action {
        PAUSE,
        RESTART,
        /** {@code tasks.max} goes from 1 to 2. */
        RESIZE,
        /** The connector asks for new tasks. */
        SPLIT,
        KILL
    }

    /** Cases in which Ottla has lost or doubled records, or could. */
    static final List<TwinCase> KNOWN = List.of(
            new TwinCase(Plugin.SOURCE, "poll", "block", Action.SPLIT, 20),
            new TwinCase(Plugin.SHARING_SOURCE, "midway", "runtime", Action.PAUSE, 21),
            new TwinCase(Plugin.BUFFERING_SINK, "flush", "checked", Action.PAUSE, 20),
            new TwinCase(Plugin.WRITING_SINK, "put", "error", Action.KILL, 20));

    static TwinCase of(Random random) {
        Plugin plugin = pick(random, List.of(Plugin.values()));
        String method = pick(random, plugin.methods);
        List<String> kinds = new ArrayList<>(List.of("runtime", "checked", "error", "retriable", "block"));
        if (method.equals("put")) {
            kinds.addAll(List.of("rewind", "rewind"));
        }
        return new TwinCase(
                plugin, method, pick(random, kinds), pick(random, List.of(Action.values())), 5 + random.nextInt(40));
    }

    /** The file that arms the fault. */
    String fault() {
        return "fault-" + method + "-" + kind;
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
