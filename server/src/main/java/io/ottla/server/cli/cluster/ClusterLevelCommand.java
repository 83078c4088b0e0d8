package io.ottla.server.cli.cluster;

import io.ottla.actors.metadata.Feature;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.SupportedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ottla cluster level}: shows or raises the feature {@code ottla.version}. */
@Command(name = "level", description = "Show the cluster's format level (ottla.version), or raise it after an upgrade.")
final class ClusterLevelCommand implements Callable<Integer> {
    private static final String FEATURE = Feature.OTTLA_VERSION.key();

    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Option(
            names = "--raise",
            description =
                    "Raise it to the newest supported format level. There is no way back: older versions cannot rejoin.")
    private boolean raise;

    ClusterLevelCommand(Console console) {
        this.console = console;
    }

    /** The cluster's level, and the newest level that the answering broker supports. */
    record Level(short level, short newestSupported) {}

    @Override
    public Integer call() {
        try (Admin admin = cluster.admin()) {
            Level before = describe(admin);
            boolean behind = before.level() < before.newestSupported();
            Level now = raise && behind ? raiseTo(admin, before.newestSupported()) : before;
            output.print(
                    console.out(),
                    now,
                    out -> out.println(
                            FEATURE + " " + now.level() + "  (newest supported " + now.newestSupported() + ")"));
            if (behind && !raise) {
                console.err()
                        .println(
                                "There is no way back from a higher format level. Once all nodes are upgraded, raise it with: "
                                        + cluster.command("cluster", "level", "--raise"));
            } else if (raise && !behind && before.newestSupported() < Feature.OTTLA_VERSION.max()) {
                throw new CommandFailure("a broker runs an older version, which reads only up to format level "
                        + before.newestSupported() + ": upgrade every node first");
            } else if (raise && !behind) {
                console.err().println("Nothing was changed: the broker that answered supports no newer format level.");
            }
        }
        return 0;
    }

    private Level raiseTo(Admin admin, short level) {
        FeatureUpdate update = new FeatureUpdate(level, FeatureUpdate.UpgradeType.UPGRADE);
        Await.result(admin.updateFeatures(Map.of(FEATURE, update), new UpdateFeaturesOptions())
                .all());
        console.err()
                .println(
                        "Raised the format level. There is no way back: older versions can no longer join this cluster.");
        return new Level(level, level);
    }

    private static Level describe(Admin admin) {
        FeatureMetadata features = Await.result(admin.describeFeatures().featureMetadata());
        SupportedVersionRange supported = features.supportedFeatures().get(FEATURE);
        if (supported == null) {
            throw new CommandFailure("the broker that answered does not know " + FEATURE
                    + ": check that --bootstrap names an Ottla cluster");
        }
        FinalizedVersionRange finalized = features.finalizedFeatures().get(FEATURE);
        return new Level(
                finalized == null ? supported.minVersion() : finalized.maxVersionLevel(), supported.maxVersion());
    }
}
