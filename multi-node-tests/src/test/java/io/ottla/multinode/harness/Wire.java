package io.ottla.multinode.harness;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.jspecify.annotations.Nullable;

/** A connection to one broker that sends a request of any version and returns the response as it came. Not thread-safe. */
public final class Wire implements AutoCloseable {
    private static final int RESPONSE_WITHIN_MS = 60_000;

    private final String host;
    private final int port;
    private @Nullable Socket socket;
    private int correlationId;

    public Wire(String bootstrap) {
        int colon = bootstrap.lastIndexOf(':');
        this.host = bootstrap.substring(0, colon);
        this.port = Integer.parseInt(bootstrap.substring(colon + 1));
    }

    /** Sends a request and waits for its response. After a failure the next call connects again. */
    public ApiMessage call(ApiMessage request, short version) throws IOException {
        RequestHeader header = new RequestHeader(ApiKeys.forId(request.apiKey()), version, "wire", ++correlationId);
        ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, version);
        ByteBuffer frame;
        try {
            frame = exchange(bytes);
        } catch (IOException failure) {
            close();
            throw failure;
        }
        ApiMessageType type = ApiMessageType.fromApiKey(request.apiKey());
        ResponseHeader.parse(frame, type.responseHeaderVersion(version));
        ApiMessage response = type.newResponse();
        response.read(new ByteBufferAccessor(frame), version);
        return response;
    }

    private ByteBuffer exchange(ByteBuffer request) throws IOException {
        if (socket == null) {
            socket = new Socket(host, port);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(RESPONSE_WITHIN_MS);
        }
        int size = request.remaining();
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + size)
                        .putInt(size)
                        .put(request)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] response = new byte[in.readInt()];
        in.readFully(response);
        return ByteBuffer.wrap(response);
    }

    @Override
    public void close() {
        Socket open = socket;
        socket = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the connection to port " + port, e);
        }
    }
}
