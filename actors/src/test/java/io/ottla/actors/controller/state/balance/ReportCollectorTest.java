package io.ottla.actors.controller.state.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.BrokerLink.LoadPiece;
import io.ottla.actors.controller.LoadReport;
import io.ottla.actors.controller.LoadReport.DirectoryLoad;
import io.ottla.actors.controller.LoadReport.ReplicaLoad;
import io.ottla.actors.controller.LoadReport.TopicLoad;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.remote.Cbor;
import io.ottla.actors.remote.NodeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A load report travels in pieces. */
class ReportCollectorTest {
    private static final UUID PROCESS = new UUID(0, 1);
    private static final MetadataImage IMAGE = MetadataReplay.replay(
            MetadataImage.EMPTY,
            new MetadataEvent.BrokerRegistered(
                    1, PROCESS, "host", 9092, Optional.empty(), NodeAddress.UNKNOWN, PROCESS, List.of()));

    private final ReportCollector collector =
            new ReportCollector(7, IMAGE, List.copyOf(IMAGE.brokers().values()));

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 20000", "20000, 1", "7, 333"})
    void everyReplicaArrivesInSmallMessages(int topics, int partitions) throws IOException {
        LoadReport report = report(topics, partitions);

        for (LoadPiece piece : pieces(7, report)) {
            assertThat(collector.isComplete()).isFalse();
            assertThat(Cbor.mapper().writeValueAsBytes(piece).length).isLessThan(32 * 1024);
            collector.add(piece);
        }

        assertThat(collector.isComplete()).isTrue();
        assertThat(replicas(collector.reports().get(0))).isEqualTo(replicas(report));
    }

    @Test
    void aReportOfAnEarlierRoundOrWithAGapIsMissing() {
        LoadReport report = report(1, 1_500);

        pieces(6, report).forEach(collector::add);
        pieces(7, report).stream().filter(piece -> piece.number() != 1).forEach(collector::add);

        assertThat(collector.isComplete()).isFalse();
        assertThat(collector.reports()).isEmpty();
    }

    private static LoadReport report(int topics, int partitions) {
        List<ReplicaLoad> replicas = IntStream.range(0, partitions)
                .mapToObj(
                        number -> new ReplicaLoad(number, 0, LoadReport.NO_DIRECTORY, false, 1L << 40, 1L << 30, false))
                .toList();
        return new LoadReport(
                1,
                PROCESS,
                1,
                List.of(new DirectoryLoad("/disk", 100, 50, false, false, false)),
                IntStream.range(0, topics)
                        .mapToObj(number -> new TopicLoad(new Uuid(1, number), replicas))
                        .toList());
    }

    private static List<LoadPiece> pieces(long round, LoadReport report) {
        List<LoadReport> pieces = report.pieces();
        return IntStream.range(0, pieces.size())
                .mapToObj(number -> new LoadPiece(round, number, pieces.size(), pieces.get(number)))
                .toList();
    }

    private static List<String> replicas(LoadReport report) {
        return report.topics().stream()
                .flatMap(topic -> topic.replicas().stream().map(replica -> topic.topicId() + " " + replica))
                .toList();
    }
}
