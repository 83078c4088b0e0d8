package io.ottla.http.rest.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProducerLanesTest {

    private final ProducerLanes lanes = new ProducerLanes(4);

    @Test
    void aStreamKeepsItsLaneUntilAllItsRecordsAreAcknowledged() {
        ProducerLanes.Sequence stream = new ProducerLanes.Sequence();
        ProducerLanes.Sequence other = new ProducerLanes.Sequence();
        lanes.enter(stream);
        IntStream.range(0, 1_000)
                .forEach(record -> assertThat(lanes.enter(other)).isZero());

        assertThat(lanes.enter(stream)).isZero();
        lanes.leave(stream);
        assertThat(lanes.enter(stream)).isZero();
        lanes.leave(stream);
        lanes.leave(stream);
        assertThat(lanes.enter(stream)).isEqualTo(1);
    }

    @Test
    void requestsTakeFurtherLanesOnlyWhileThereIsABacklog() {
        List<ProducerLanes.Sequence> requests = Stream.generate(ProducerLanes.Sequence::new)
                .limit(8L * ProducerLanes.BACKLOG)
                .toList();

        List<Integer> taken = requests.stream().map(lanes::enter).toList();

        assertThat(taken.subList(0, ProducerLanes.BACKLOG)).containsOnly(0);
        IntStream.range(0, 4)
                .forEach(
                        lane -> assertThat(taken).filteredOn(one -> one == lane).hasSize(2 * ProducerLanes.BACKLOG));
        requests.forEach(lanes::leave);
        assertThat(lanes.enter(requests.get(0))).isZero();
    }
}
