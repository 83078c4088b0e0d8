package io.ottla.protocol.api.config;

import io.ottla.actors.controller.state.balance.DecommissionCheck;
import io.ottla.actors.controller.state.balance.KnownVotes;
import io.ottla.actors.journal.state.QuorumDescription;
import io.ottla.actors.journal.state.QuorumDescription.Copy;
import io.ottla.protocol.api.ClusterView;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;

/** Serves the {@link DecommissionCheck} of a broker, so that a client can show it before it changes anything. */
final class DecommissionResource {
    private static final Pattern NAME = Pattern.compile(DecommissionCheck.RESOURCE + "\\d{1,9}");

    private DecommissionResource() {}

    static boolean isNamed(String name) {
        return NAME.matcher(name).matches();
    }

    /** Fills the result. The stage does not fail. */
    static CompletionStage<DescribeConfigsResult> describe(ClusterView cluster, DescribeConfigsResult result) {
        int id = Integer.parseInt(result.resourceName().substring(DecommissionCheck.RESOURCE.length()));
        return cluster.broker()
                .quorum()
                .describe()
                .thenApply(quorum ->
                        votes(quorum, cluster.broker().settings().get().getInt("ottla.metadata.voters")))
                .exceptionally(unknown -> KnownVotes.NONE)
                .thenApply(votes -> {
                    DecommissionCheck check = new DecommissionCheck(cluster.image(), votes, id);
                    return result.setErrorMessage(null)
                            .setConfigs(List.of(
                                    ConfigEntries.readOnly(
                                            DecommissionCheck.REFUSAL,
                                            check.refusal(cluster::listsTopic).orElse("")),
                                    ConfigEntries.readOnly(
                                            DecommissionCheck.LOSSES, String.join("\n", check.losses()))));
                });
    }

    private static KnownVotes votes(QuorumDescription quorum, int most) {
        return new KnownVotes(quorum.voters().stream().map(Copy::nodeId).toList(), List.of(), most);
    }
}
