package io.ottla.server.parts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.ForgottenCopies;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.tier.Copy;
import io.ottla.actors.metadata.tier.TierEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class AwaitedRestoreTest {
    private static final BrokerSettings ON = BrokerSettings.of(Map.of("ottla.backup.enable", "true"));
    private static final Uuid COPY = new Uuid(1, 2);

    private final AwaitedRestore restore = new AwaitedRestore(0);
    private final MetadataImage backedUp = MetadataReplay.replay(
            MetadataImage.EMPTY,
            new MetadataEvent.TiersChanged(List.of(
                    new TierEvent.BackupChanged(new Uuid(1, 1), Optional.of(new Copy(COPY, "")), Optional.empty()))));

    @Test
    void aPartWaitsForTheLeadersFirstLooksAtTheirCopies() {
        assertThat(restore.obstacle(backedUp, ON, true, 20_000)).isPresent();
        assertThat(restore.obstacle(MetadataImage.EMPTY, ON, false, 20_001)).isEmpty();
        assertThat(restore.obstacle(backedUp, ON, false, 22_999)).isPresent();
        assertThat(restore.obstacle(backedUp, ON, false, 23_000)).isEmpty();
    }

    @Test
    void itWaitsUntilAForgottenCopyIsAdoptedOrTheBackupIsOff() {
        MetadataImage behind = MetadataReplay.replay(backedUp, ForgottenCopies.marked(backedUp, COPY, true));

        assertThat(restore.obstacle(behind, ON, false, 60_000)).get().asString().contains("restore --in-place");
        assertThat(restore.obstacle(behind, BrokerSettings.defaults(), false, 60_000))
                .isEmpty();
        assertThat(restore.obstacle(
                        MetadataReplay.replay(behind, ForgottenCopies.marked(behind, COPY, false)), ON, false, 60_000))
                .isEmpty();
    }
}
