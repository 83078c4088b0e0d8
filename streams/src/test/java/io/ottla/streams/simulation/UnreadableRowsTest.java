package io.ottla.streams.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.DeserializationExceptionHandler;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A global table equals its topic whatever its deserializer does, and a join asks the handler about a row that it cannot read. */
class UnreadableRowsTest {
    private static final String HANDLER = "deserialization.exception.handler";

    private OneMachine machine;
    private boolean outage;

    /** Fails, and names the record that it got. */
    public static final class Strict implements DeserializationExceptionHandler {
        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public Response handleError(ErrorHandlerContext where, ConsumerRecord<byte[], byte[]> row, Exception cause) {
            throw new IllegalStateException(row.topic() + " " + Utils.utf8(row.key()) + "=" + Utils.utf8(row.value())
                    + " for " + where.topic());
        }
    }

    @BeforeEach
    void prepare(@TempDir Path folder) {
        machine = new OneMachine(folder, "in", "prices", "out", "letters");
    }

    @AfterEach
    void release() {
        machine.close();
    }

    private Topology join() {
        Deserializer<String> picky = (topic, bytes) -> {
            if (outage || Utils.utf8(bytes).equals("bad")) {
                throw new IllegalArgumentException("unreadable");
            }
            return Utils.utf8(bytes);
        };
        StreamsBuilder builder = new StreamsBuilder();
        var prices = builder.globalTable(
                "prices",
                Consumed.with(Serdes.String(), Serdes.serdeFrom(new StringSerializer(), picky)),
                Materialized.as("rows"));
        builder.<String, String>stream("in")
                .leftJoin(prices, (key, order) -> key, (order, price) -> order + ":" + price)
                .to("out");
        return builder.build();
    }

    @Test
    void anOutageOfTheDeserializerLosesNoRowAndNoUpdate() {
        machine.settings.put(HANDLER, LogAndContinueExceptionHandler.class);
        machine.write("prices", "tea", "3");
        machine.write("prices", "milk", "1");
        outage = true;
        machine.start(join());
        machine.write("prices", "milk", "2");
        machine.cluster.runUntil(
                "it is read", () -> machine.process().globalReader.hasRead("prices"));
        outage = false;

        assertThat(machine.rows("rows")).isEqualTo(Map.of("tea", "3", "milk", "2"));
    }

    @Test
    void aBadRowThatWasCorrectedStopsNoStart() {
        machine.settings.put(HANDLER, Strict.class);
        machine.write("prices", "tea", "bad");
        machine.write("prices", "tea", "4");

        machine.start(join());
        machine.process("in", "tea", "order");

        assertThat(machine.values("out")).containsExactly("order:4");
    }

    @Test
    void aJoinShowsTheHandlerTheRowThatItCannotRead() {
        machine.settings.put(HANDLER, Strict.class);
        machine.write("prices", "tea", "bad");

        machine.start(join());
        machine.process("in", "tea", "order");

        assertThat(machine.process().failure).hasRootCauseMessage("prices tea=bad for in");
        assertThat(machine.values("out")).isEmpty();
    }

    @Test
    void aJoinGoesOnWithoutTheRowIfTheHandlerResumes() {
        machine.settings.put(HANDLER, LogAndContinueExceptionHandler.class);
        machine.settings.put("errors.dead.letter.queue.topic.name", "letters");
        machine.write("prices", "tea", "3");
        machine.write("prices", "tea", "bad");

        machine.start(join());
        machine.process("in", "tea", "order");

        assertThat(machine.values("out")).containsExactly("order:null");
        assertThat(machine.values("letters")).containsExactly("order");
    }
}
