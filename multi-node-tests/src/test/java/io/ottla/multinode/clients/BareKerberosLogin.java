package io.ottla.multinode.clients;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import javax.security.auth.login.LoginContext;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.internals.SecurityManagerCompatibility;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.utils.Utils;

/** A client that sends its Kerberos tokens in bare frames, after SaslHandshake v0, as kafka-python does. */
final class BareKerberosLogin implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream in;

    /** Connects and chooses GSSAPI by a handshake of this version. */
    BareKerberosLogin(int port, int handshakeVersion) throws IOException {
        socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(60_000);
        in = new DataInputStream(socket.getInputStream());
        send(new SaslHandshakeRequestData().setMechanism("GSSAPI"), handshakeVersion);
        receive();
    }

    /** Logs in, and returns the first token that it has sent. */
    byte[] logIn(String jaas) throws Exception {
        JaasContext entry = JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(jaas)));
        LoginContext login = new LoginContext(entry.name(), null, null, entry.configuration());
        login.login();
        return SecurityManagerCompatibility.get().callAs(login.getSubject(), () -> {
            SaslClient client = Sasl.createSaslClient(
                    new String[] {"GSSAPI"}, null, "kafka", "localhost", Map.of(Sasl.SERVER_AUTH, "true"), null);
            byte[] first = client.evaluateChallenge(new byte[0]);
            sendFrame(first);
            while (!client.isComplete()) {
                sendFrame(client.evaluateChallenge(receive()));
            }
            return first;
        });
    }

    /** Sends a request whose correlation id is its API's key. */
    void send(ApiMessage request, int version) throws IOException {
        RequestHeader header =
                new RequestHeader(ApiKeys.forId(request.apiKey()), (short) version, "bare", request.apiKey());
        sendFrame(
                Utils.toArray(RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version)));
    }

    /** The next frame; throws an {@link java.io.EOFException} if the node has closed the connection. */
    byte[] receive() throws IOException {
        return in.readNBytes(in.readInt());
    }

    private void sendFrame(byte[] bytes) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + bytes.length)
                        .putInt(bytes.length)
                        .put(bytes)
                        .array());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
