package io.ottla.server.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.server.address.HostAndPort;
import io.ottla.web.peer.NodeKey;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of an {@link Invitation} and its secret. A joining node sends its public key there and gets a certificate.
 * Both messages are public and carry an HMAC under the secret; neither the secret nor a private key is sent.
 */
public final class JoinToken {
    static final String REQUEST = "join-request";
    static final String RESPONSE = "join-response";
    static final int TIMEOUT_MS = 30_000;

    private static final int SECRET_BYTES = 32;
    private static final Pattern FORM = Pattern.compile("([0-9a-f]{64})@(\\S+)");
    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] secret;
    private final HostAndPort address;

    private JoinToken(byte[] secret, HostAndPort address) {
        this.secret = secret;
        this.address = address;
    }

    static JoinToken random(HostAndPort address) {
        byte[] secret = new byte[SECRET_BYTES];
        RANDOM.nextBytes(secret);
        return new JoinToken(secret, address);
    }

    /** Parses a token; the {@link IllegalArgumentException} for a malformed one does not quote the secret. */
    public static JoinToken parse(String text) {
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "the join token is malformed: copy the line that 'ottla cluster invite' prints");
        }
        return new JoinToken(HexFormat.of().parseHex(matcher.group(1)), HostAndPort.parse(matcher.group(2)));
    }

    /** The token for the operator to copy. It is a secret. */
    public String text() {
        return HexFormat.of().formatHex(secret) + "@" + address;
    }

    /**
     * Generates a key, has it certified and writes the node's certificate folder.
     *
     * @throws IllegalArgumentException if the token is wrong, used or expired
     */
    public void redeem(Path folder) {
        try (Socket socket = new Socket()) {
            KeyPair pair = PemFiles.newKeyPair();
            String publicKey =
                    Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
            socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MS);
            send(socket, REQUEST, List.of(publicKey));
            List<String> response = receive(socket, RESPONSE + publicKey, 2);
            PemFiles.writeNode(folder, pair.getPrivate(), response.get(0), response.get(1));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "got no certificate from " + address + " (" + e
                            + "): the join token may be wrong, used or expired; run 'ottla cluster invite' again",
                    e);
        }
    }

    void send(Socket socket, String purpose, List<String> fields) throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        for (String field : fields) {
            out.writeUTF(field);
        }
        out.write(NodeKey.of(secret).seal(purpose, bytes(fields)));
        out.flush();
    }

    /** Reads a message and checks its HMAC. A field has at most 64 KiB. */
    List<String> receive(Socket socket, String purpose, int fieldCount) throws IOException {
        socket.setSoTimeout(TIMEOUT_MS);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        List<String> fields = new ArrayList<>();
        while (fields.size() < fieldCount) {
            fields.add(in.readUTF());
        }
        if (!NodeKey.of(secret).hasSealed(in.readNBytes(SECRET_BYTES), purpose, bytes(fields))) {
            throw new IOException("the peer does not know the join token");
        }
        return fields;
    }

    private static byte[][] bytes(List<String> fields) {
        return fields.stream().map(field -> field.getBytes(UTF_8)).toArray(byte[][]::new);
    }
}
