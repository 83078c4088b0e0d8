package io.ottla.actors.node;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.state.liveness.LivenessTiming;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import java.util.function.Supplier;

/** The node's current settings: the startup settings, overridden by those in the cluster's metadata. */
public final class LiveSettings implements Supplier<BrokerSettings> {
    private final int nodeId;
    private final BrokerSettings started;
    private volatile BrokerSettings current;

    /** The settings a node was started with. */
    public LiveSettings(int nodeId, BrokerSettings started) {
        this.nodeId = nodeId;
        this.started = started;
        this.current = started;
    }

    @Override
    public BrokerSettings get() {
        return current;
    }

    BrokerSettings started() {
        return started;
    }

    /** The time without contact after which a broker is fenced. The other liveness time-outs derive from it (safety rule M10). */
    public long silenceMs() {
        return current.getLong(LivenessTiming.SETTING);
    }

    /** How long a disk or a peer must be unresponsive before the node treats it as stalled or unreachable (safety rules M11, M12). */
    long stallMs() {
        return LivenessTiming.ofSilence(silenceMs()).stallMs();
    }

    void refresh(MetadataImage image) {
        current = started.withDynamic(
                image.config(new ConfigResource(ConfigResource.Type.BROKER, "")),
                image.config(new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(nodeId))));
    }
}
