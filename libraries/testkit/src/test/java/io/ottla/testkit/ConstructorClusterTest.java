package io.ottla.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A constructor gets the cluster of the method for which its instance is made. */
@Tag("nodes")
@Tag("part:clients")
@OttlaTest
class ConstructorClusterTest {
    private final OttlaCluster given;

    ConstructorClusterTest(OttlaCluster given) {
        this.given = given;
    }

    @Test
    @OttlaTest(settings = "log.retention.hours=2")
    void hasTheSettingsOfItsMethod(OttlaCluster cluster) {
        assertThat(cluster).isSameAs(given);
        assertThat(cluster.settings()).containsEntry("log.retention.hours", "2");
    }

    @Test
    void hasNotThoseOfAnother() {
        assertThat(given.settings()).doesNotContainKey("log.retention.hours");
    }
}
