package io.ottla.integration.queues;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.utils.Utils;

/** A member of a share group that sends single requests for partition 0 of one topic, on a connection of its own. */
final class RawWorker implements AutoCloseable {
    static final byte ACCEPT = 1;

    private final Socket socket;
    private final String group;
    private final Uuid topic;
    private final String member = Uuid.randomUuid().toString();
    private int epoch;

    RawWorker(String bootstrap, String group, Uuid topic) throws IOException {
        this.socket = new Socket(Utils.getHost(bootstrap), Utils.getPort(bootstrap));
        this.group = group;
        this.topic = topic;
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
    }

    ShareFetchRequestData request(int maxRecords, int maxWaitMs) {
        var partitions = new ShareFetchRequestData.FetchTopic().setTopicId(topic);
        partitions.partitions().add(new ShareFetchRequestData.FetchPartition());
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(epoch++)
                .setMaxRecords(maxRecords)
                .setShareAcquireMode((byte) 1)
                .setMaxBytes(1 << 20)
                .setMaxWaitMs(maxWaitMs);
        request.topics().add(partitions);
        return request;
    }

    /** Waits for records, and returns each range as "first-last/count", or else the partition's error. */
    List<String> fetch(int maxRecords) {
        return ranges((ShareFetchResponseData) call(request(maxRecords, 40_000)));
    }

    static List<String> ranges(ShareFetchResponseData response) {
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.NONE);
        var partition = response.responses().iterator().next().partitions().get(0);
        return partition.errorCode() != 0
                ? List.of(Errors.forCode(partition.errorCode()).name())
                : partition.acquiredRecords().stream()
                        .map(range -> range.firstOffset() + "-" + range.lastOffset() + "/" + range.deliveryCount())
                        .toList();
    }

    ShareAcknowledgeRequestData acknowledgement(long first, long last, Byte... types) {
        var partitions = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topic);
        partitions
                .partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                        .setAcknowledgementBatches(List.of(new ShareAcknowledgeRequestData.AcknowledgementBatch()
                                .setFirstOffset(first)
                                .setLastOffset(last)
                                .setAcknowledgeTypes(List.of(types)))));
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(epoch++);
        request.topics().add(partitions);
        return request;
    }

    Errors acknowledge(long first, long last, Byte... types) {
        var response = (ShareAcknowledgeResponseData) call(acknowledgement(first, last, types));
        return Errors.forCode(
                response.errorCode() != 0
                        ? response.errorCode()
                        : response.responses()
                                .iterator()
                                .next()
                                .partitions()
                                .get(0)
                                .errorCode());
    }

    ApiMessage call(ApiMessage request) {
        send(request);
        return receive(ApiKeys.forId(request.apiKey()));
    }

    void send(ApiMessage request) {
        short version = request.highestSupportedVersion();
        RequestHeader header = new RequestHeader(ApiKeys.forId(request.apiKey()), version, group, 0);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, version);
        try {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                            .putInt(bytes.remaining())
                            .put(bytes)
                            .array());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ApiMessage receive(ApiKeys api) {
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            ResponseHeader.parse(frame, api.responseHeaderVersion(api.latestVersion()));
            ApiMessage response = api.messageType.newResponse();
            response.read(new ByteBufferAccessor(frame), api.latestVersion());
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Breaks the connection, as the death of a process does. */
    void die() throws IOException {
        socket.close();
    }

    @Override
    public void close() throws IOException {
        die();
    }
}
