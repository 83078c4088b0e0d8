package io.ottla.server.cli.options;

import io.ottla.serdes.registry.RegistryCredentials;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.command.FailureMessages;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Detects that a listener expects another security protocol than the client's. A broker just closes such a connection,
 * and Kafka's clients would retry until they time out.
 */
final class SecurityProbe {
    private static final int READ_TIMEOUT_MS = 10_000;
    private static final int HEADER_BYTES = 10;
    private static final int TLS_ALERT = 21;

    /** "HTTP", where a broker sends the length of its response. */
    private static final int HTTP_STATUS_LINE = 0x48545450;

    private static final int METADATA_VERSION = 4;

    /** A Metadata request for no topics is all zeros: the number of topics and the flag for their creation. */
    private static final int METADATA_BYTES = 5;

    private SecurityProbe() {}

    /** Describes the mismatch. Other failures are left to the Kafka client, which reports them well. */
    static Optional<String> findMismatch(Socket socket, HostAndPort address, Map<String, String> settings) {
        try {
            socket.setSoTimeout(READ_TIMEOUT_MS);
            if (ClientSecurity.usesTls(settings)) {
                return overTls(socket, address, settings);
            }
            return responds(socket, ApiKeys.API_VERSIONS, 0, 0)
                    ? missingLogin(socket, settings)
                    : Optional.of("closed the connection and may require TLS: " + FailureMessages.TRUST_ADVICE);
        } catch (ProtocolException http) {
            return Optional.of(
                    "answers with HTTP: this is an HTTP port; give --bootstrap the node's Kafka port, by default 9092");
        } catch (IOException | ConfigException inconclusive) {
            return Optional.empty();
        }
    }

    private static Optional<String> overTls(Socket socket, HostAndPort address, Map<String, String> settings)
            throws IOException {
        SSLSocketFactory factory = RegistryCredentials.of(Optional.empty(), Optional.empty(), settings)
                .tls()
                .map(SSLContext::getSocketFactory)
                .orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
        try (SSLSocket tls = (SSLSocket) factory.createSocket(socket, address.host(), address.port(), true)) {
            tls.startHandshake();
            return responds(tls, ApiKeys.API_VERSIONS, 0, 0) ? missingLogin(tls, settings) : Optional.empty();
        } catch (SSLException | SocketException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            return cause instanceof EOFException || cause instanceof SocketException
                    ? Optional.of("closed the TLS handshake: check that this port uses TLS, and whether it requires a"
                            + " client certificate")
                    : Optional.empty();
        }
    }

    private static Optional<String> missingLogin(Socket socket, Map<String, String> settings) throws IOException {
        return ClientSecurity.usesSasl(settings) || responds(socket, ApiKeys.METADATA, METADATA_VERSION, METADATA_BYTES)
                ? Optional.empty()
                : Optional.of("requires a login: " + FailureMessages.LOGIN_ADVICE);
    }

    private static boolean responds(Socket socket, ApiKeys api, int version, int bodyBytes) throws IOException {
        byte[] request = new byte[Integer.BYTES + HEADER_BYTES + bodyBytes];
        ByteBuffer.wrap(request)
                .putInt(HEADER_BYTES + bodyBytes)
                .putShort(api.id)
                .putShort((short) version);
        try {
            socket.getOutputStream().write(request);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int length = in.readInt();
            if (length == HTTP_STATUS_LINE) {
                throw new ProtocolException("the response is HTTP");
            }
            if ((length >>> 24) == TLS_ALERT) {
                return false;
            }
            in.skipNBytes(length);
            return true;
        } catch (EOFException | SocketException closed) {
            return false;
        }
    }
}
