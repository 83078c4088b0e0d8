package io.ottla.server.cli.options;

import io.ottla.actors.config.NearestName;
import io.ottla.server.cli.command.CommandFailure;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/** Finds what somebody may have meant by a name that does not exist. */
public final class Proposals {
    private static final int LONGEST_NAME = 500;

    private Proposals() {}

    /** The nearest of the names, if few letters differ. Case does not count. */
    public static Optional<String> nearest(Collection<String> names, String written) {
        if (written.length() > LONGEST_NAME) {
            return Optional.empty();
        }
        int tolerated = Math.min(written.length() / 2, Math.max(2, written.length() / 5));
        return names.stream()
                .filter(name -> !name.equals(written) && Math.abs(name.length() - written.length()) <= tolerated)
                .map(name -> Map.entry(
                        name, NearestName.distance(name.toLowerCase(Locale.ROOT), written.toLowerCase(Locale.ROOT))))
                .filter(candidate -> candidate.getValue() <= tolerated)
                .min(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey);
    }

    /** The question to add to a message; empty if no name is near, or if the cluster does not list them. */
    public static String fromCluster(
            ClusterOptions cluster, Function<Admin, Collection<String>> names, String written) {
        try (Admin admin = cluster.admin()) {
            return nearest(names.apply(admin), written)
                    .map(name -> " did you mean '" + name + "'? Otherwise")
                    .orElse("");
        } catch (KafkaException | CommandFailure unlisted) {
            return "";
        }
    }
}
