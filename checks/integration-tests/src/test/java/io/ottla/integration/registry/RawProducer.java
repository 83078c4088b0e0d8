package io.ottla.integration.registry;

import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/** Sends batches as they are given, several at a time, and shows the whole responses. */
final class RawProducer implements AutoCloseable {
    private static final short VERSION = 11;
    private static final RequestHeader HEADER = new RequestHeader(ApiKeys.PRODUCE, VERSION, "raw", 1);

    private final Socket socket;
    private final String topic;

    RawProducer(String broker, String topic) throws IOException {
        this.topic = topic;
        socket = new Socket(Utils.getHost(broker), Utils.getPort(broker));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
    }

    static SimpleRecord[] values(byte[]... values) {
        return Stream.of(values)
                .map(value -> new SimpleRecord(System.currentTimeMillis(), null, value))
                .toArray(SimpleRecord[]::new);
    }

    /** Returns when the broker leads the topic. */
    RawProducer ready() {
        await().until(() -> error(produce(values((byte[]) null))) == Errors.NONE);
        return this;
    }

    static Errors error(PartitionProduceResponse response) {
        return Errors.forCode(response.errorCode());
    }

    PartitionProduceResponse produce(SimpleRecord... records) throws IOException {
        return send(MemoryRecords.withRecords(Compression.NONE, records)).receive();
    }

    RawProducer send(long producerId, int sequence, byte[]... values) throws IOException {
        return send(
                MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, sequence, values(values)));
    }

    RawProducer send(MemoryRecords batch) throws IOException {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(batch))));
        byte[] bytes = Utils.toArray(new ProduceRequest(request, VERSION).serializeWithHeader(HEADER));
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + bytes.length)
                        .putInt(bytes.length)
                        .put(bytes)
                        .array());
        return this;
    }

    boolean isAnswered() {
        try {
            return socket.getInputStream().available() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    PartitionProduceResponse receive() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        ProduceResponse response =
                (ProduceResponse) AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), HEADER);
        return response.data()
                .responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
