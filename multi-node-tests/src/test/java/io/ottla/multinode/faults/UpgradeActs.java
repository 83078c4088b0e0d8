package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Ottla;

/** The steps of {@code docs/upgrade.md}, on a cluster that began with the last release. */
final class UpgradeActs {
    private UpgradeActs() {}

    /** Each node restarts with this build. Node 1 comes first, because it has the plugins. */
    static void roll(Scene scene, int victim) {
        for (int node : scene.nodes()) {
            scene.watch()
                    .await(
                            "node " + node + " may stop",
                            () -> assertThat(scene.node(node).health("stoppable"))
                                    .isEqualTo(200));
            scene.stop(node);
            assertThat(scene.node(node).log()).doesNotContain("knows no message", "cannot be read");
            scene.stage().install(node);
            scene.start(node);
            scene.watch().awaitProgress();
        }
    }

    static void raiseLevel(Scene scene, int victim) {
        Ottla.at(scene.node(victim).bootstrap(), "cluster", "level", "--raise").output();
        scene.stage().levelIsRaised();
    }
}
