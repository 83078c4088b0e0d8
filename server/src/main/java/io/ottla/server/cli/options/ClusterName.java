package io.ottla.server.cli.options;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;

/**
 * The cluster on which a command acts: its address, the profile that gave the address, and its own name.
 *
 * @param own asks the cluster for its name, which happens only if the name is shown
 */
public record ClusterName(Optional<String> profile, String address, Supplier<Optional<String>> own) {
    static final String SESSION = "/console/api/session";

    private static final String SETTING = "ottla.cluster.name";
    private static final int TIMEOUT_MS = 3_000;

    /** The name by a broker's settings. Empty if there is none, if the broker is slow, or without DESCRIBE_CONFIGS. */
    public static Optional<String> askBrokers(Admin admin) {
        return unlessFailed(() -> {
            DescribeClusterResult cluster = admin.describeCluster(new DescribeClusterOptions()
                    .includeAuthorizedOperations(true)
                    .timeoutMs(TIMEOUT_MS));
            Set<AclOperation> rights = Await.result(cluster.authorizedOperations());
            // A refused request would stand in the audit log.
            if (rights == null || !rights.contains(AclOperation.DESCRIBE_CONFIGS)) {
                return Optional.empty();
            }
            List<ConfigResource> broker = Await.result(cluster.nodes()).stream()
                    .limit(1)
                    .map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString()))
                    .toList();
            return Await.result(admin.describeConfigs(broker, new DescribeConfigsOptions().timeoutMs(TIMEOUT_MS))
                            .all())
                    .values()
                    .stream()
                    .findAny()
                    .map(config -> config.get(SETTING))
                    .map(ConfigEntry::value);
        });
    }

    /** The name in an answer of the console's endpoints. */
    public static Optional<String> in(JsonNode answer) {
        return Optional.ofNullable(answer.path("cluster_name").textValue());
    }

    /** The name is a help, so no command fails for lack of it. */
    private static Optional<String> unlessFailed(Supplier<Optional<String>> question) {
        try {
            return question.get().filter(name -> !name.isBlank()).map(Words::oneLine);
        } catch (KafkaException | CommandFailure unknown) {
            return Optional.empty();
        }
    }

    /** A copy for a cluster whose name is known already. */
    public ClusterName called(String name) {
        return new ClusterName(profile, address, () -> Optional.of(name));
    }

    /** Says which cluster it is, and where. */
    public String sentence() {
        Optional<String> name = unlessFailed(own).or(() -> profile);
        String through = name.equals(profile)
                ? ""
                : profile.map(one -> " (profile " + one + ")").orElse("");
        return name.map(one -> "The cluster is " + one + through + ", at ").orElse("The cluster is at ")
                + address.replaceAll("//[^/]*@", "//") + ".";
    }

    /** Names it before something is destroyed. A script without a profile has typed the address, and gets no further line. */
    public void announce(Console console) {
        announce(console, "");
    }

    /** Like {@link #announce(Console)}, but prints the sentence {@code before} first. */
    public void announce(Console console, String before) {
        if (console.errIsTerminal() || profile.isPresent()) {
            console.err().println(before + sentence());
        }
    }
}
