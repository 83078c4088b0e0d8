package io.ottla.mirror.link;

import io.ottla.mirror.job.MirrorMakerBeans;
import io.ottla.mirror.job.Sample;
import io.ottla.parts.NodeMirrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The metrics of the mirrored partitions that a node leads. */
final class LinkMetrics implements AutoCloseable {
    private final String link;
    private final MirrorMakerBeans beans;
    private Map<TopicPartition, NodeMirrors.Progress> previous = Map.of();

    LinkMetrics(String link, String clusterId) {
        this.link = link;
        beans = new MirrorMakerBeans(link, clusterId);
    }

    static List<Sample> samples(List<NodeMirrors.Progress> partitions) {
        List<Sample> samples = new ArrayList<>();
        for (NodeMirrors.Progress now : partitions) {
            Map<String, String> labels =
                    Map.of("link", now.link(), "topic", now.topic(), "partition", String.valueOf(now.partition()));
            Stream.of(
                            new Sample("ottla_mirror_lag_records", labels, (double) now.lagRecords()),
                            new Sample("ottla_mirror_lag_bytes", labels, (double) now.lagBytes()),
                            new Sample("ottla_mirror_lag_seconds", labels, (double) now.lagMs() / 1000))
                    .filter(lag -> lag.value() >= 0)
                    .forEach(samples::add);
            samples.add(new Sample("ottla_mirror_records_total", labels, (double) now.copiedRecords()));
            samples.add(new Sample("ottla_mirror_bytes_total", labels, (double) now.copiedBytes()));
            samples.add(new Sample("ottla_mirror_lost_records", labels, (double) now.lostRecords()));
            Map<String, String> withState = new HashMap<>(labels);
            withState.put("state", now.state().name());
            samples.add(new Sample("ottla_mirror_state", withState, 1));
        }
        return samples;
    }

    /** Records what was copied since the last call. */
    void updateBeans(List<NodeMirrors.Progress> partitions) {
        Map<TopicPartition, NodeMirrors.Progress> current = new HashMap<>();
        partitions.stream()
                .filter(now -> now.link().equals(link))
                .forEach(now -> current.put(new TopicPartition(now.topic(), now.partition()), now));
        current.forEach((partition, now) -> {
            NodeMirrors.Progress before = previous.get(partition);
            long records = now.copiedRecords() - (before == null ? 0 : before.copiedRecords());
            long bytes = now.copiedBytes() - (before == null ? 0 : before.copiedBytes());
            if (records > 0 && bytes > 0) {
                beans.sensor("record", "", partition).record((double) records);
                beans.sensor("byte", "", partition).record((double) bytes);
                if (now.lagMs() >= 0) {
                    beans.sensor("replication-latency-ms", "", partition).record((double) now.lagMs());
                }
            }
        });
        previous = current;
    }

    @Override
    public void close() {
        beans.close();
    }
}
