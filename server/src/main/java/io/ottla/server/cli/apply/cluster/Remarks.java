package io.ottla.server.cli.apply.cluster;

import io.ottla.server.cli.apply.state.Change;
import io.ottla.server.cli.apply.state.Item;
import io.ottla.server.cli.apply.state.Key;
import io.ottla.server.cli.apply.state.Value;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.kafka.common.KafkaException;

/** What a run has found besides the differences. Thread-safe. */
public final class Remarks {
    private static final int SHORTEST_SECRET = 4;

    private final Set<String> refusals = new ConcurrentSkipListSet<>();
    private final Set<String> denials = new ConcurrentSkipListSet<>();
    private final Set<String> unseen = new ConcurrentSkipListSet<>();
    private final Set<String> warnings = new ConcurrentSkipListSet<>();
    private final Set<String> lasting = new ConcurrentSkipListSet<>();
    private final Set<String> neededLinks = new ConcurrentSkipListSet<>();
    private final Map<Key, List<String>> losses = new ConcurrentHashMap<>();

    /** Why the files cannot be applied, each with its file and line. */
    public Set<String> refusals() {
        return refusals;
    }

    /** The requests for which the caller lacks a right. */
    public Set<String> denials() {
        return denials;
    }

    /** What the cluster may have, and the caller could not list. */
    public Set<String> unseen() {
        return unseen;
    }

    /** What the operator should know, although the run goes on. */
    public Set<String> warnings() {
        return warnings;
    }

    /** The differences that no plan removes. */
    public Set<String> lasting() {
        return lasting;
    }

    /** What each change destroys, in sentences. */
    public Map<Key, List<String>> losses() {
        return losses;
    }

    /** The links that alone keep something from being pruned. */
    Set<String> neededLinks() {
        return neededLinks;
    }

    void lose(Change change, List<String> sentences) {
        if (!sentences.isEmpty()) {
            losses.put(change.key(), sentences);
        }
    }

    void refuse(Item item, String why) {
        refusals.add(line(item, why));
    }

    /** Runs a request about one item, and notes its failure. */
    void attempt(Item item, Runnable request) {
        try {
            request.run();
        } catch (KafkaException | CommandFailure failure) {
            (Target.isDenial(failure) ? denials : refusals).add(line(item, FailureMessages.of(failure)));
        }
    }

    /** It has the line of the setting that the reason names, and none of the item's secrets. */
    private static String line(Item item, String why) {
        Map<String, Value> values = new HashMap<>(item.settings());
        values.putAll(item.fields());
        String place = values.entrySet().stream()
                .filter(value -> why.contains(value.getKey()))
                .max(Comparator.comparingInt(value -> value.getKey().length()))
                .map(value -> value.getValue().place())
                .orElse(item.place());
        String reason = why;
        for (Value value : values.values()) {
            if (value.secret() && value.text() != null && value.known().length() >= SHORTEST_SECRET) {
                reason = reason.replace(value.known(), value.toString());
            }
        }
        return (place.isEmpty() ? "" : place + ": ") + item.key().title() + ": " + reason;
    }
}
