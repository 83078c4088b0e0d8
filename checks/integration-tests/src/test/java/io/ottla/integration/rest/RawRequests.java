package io.ottla.integration.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** HTTP requests on plain sockets, for tests that break the connection. */
final class RawRequests {
    private RawRequests() {}

    /** Reads until a record begins, then closes as the kernel does for a process that dies. Java would first send FIN. */
    static void reset(ProxyNode node, String records, String accept) throws IOException {
        try (Socket socket = request(node, records, accept)) {
            int next;
            do {
                next = socket.getInputStream().read();
                assertThat(next).isNotNegative();
            } while (next != '{');
            socket.setSoLinger(true, 0);
        }
    }

    static Socket request(ProxyNode node, String path, String accept) throws IOException {
        Socket socket = new Socket("127.0.0.1", URI.create(node.url()).getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: a\r\nAccept: " + accept + "\r\n\r\n")
                        .getBytes(StandardCharsets.UTF_8));
        return socket;
    }
}
