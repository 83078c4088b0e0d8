package io.ottla.multinode.twin;

import io.ottla.multinode.harness.Wire;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Sends the requests of one run to both brokers and compares their responses.
 *
 * @param startMs when the run began; generated timestamps lie before it, and those of the brokers' clocks after it
 */
record Twin(Side kafka, Side ottla, long startMs) {
    /** What each broker gave. */
    record Both<T>(T kafka, T ottla) {}

    /** The brokers behind these connections, for a run that begins at this moment. */
    static Twin of(Wire kafka, Wire ottla) {
        long nowMs = System.currentTimeMillis();
        return new Twin(new Side("Kafka", kafka, new Names(nowMs)), new Side("Ottla", ottla, new Names(nowMs)), nowMs);
    }

    List<Side> sides() {
        return List.of(kafka, ottla);
    }

    /** Does the same with each broker. */
    <T> Both<T> each(Function<Side, T> action) {
        return new Both<>(action.apply(kafka), action.apply(ottla));
    }

    /** Sends a request to both and compares. Returns Kafka's response. Leader epochs in it are those of this topic. */
    <R extends ApiMessage> R ask(Class<R> type, int version, String topic, Function<Names, ApiMessage> request) {
        return same(topic, each(side -> side.call(type, version, request.apply(side.names()))));
    }

    /** The same for a request whose response has no leader epochs. */
    <R extends ApiMessage> R ask(Class<R> type, int version, Function<Names, ApiMessage> request) {
        return ask(type, version, "", request);
    }

    /** Compares two responses and returns Kafka's. */
    <R extends ApiMessage> R same(String topic, Both<Response<R>> responses) {
        Response<R> expected = responses.kafka();
        KafkaFaults.allowLateCommit(expected, responses.ottla());
        Difference.check(
                "the response in version " + expected.version() + " to " + expected.request(),
                expected.lines(kafka.names(), topic),
                responses.ottla().lines(ottla.names(), topic));
        return expected.data();
    }

    /** Compares what is read from each. */
    void sameLines(String what, Function<Side, List<String>> reading) {
        Both<List<String>> lines = each(reading);
        Difference.check(what, lines.kafka(), lines.ottla());
    }

    /** Waits until the clock has moved on, so that no two batches get the same time on one broker and not on the other. */
    void tick() {
        long nowMs = System.currentTimeMillis();
        while (System.currentTimeMillis() < nowMs + 2) {
            Thread.onSpinWait();
        }
    }
}
