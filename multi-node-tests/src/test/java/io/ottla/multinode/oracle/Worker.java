package io.ottla.multinode.oracle;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A JVM with one of the two libraries, which runs instances of many seeds. It answers one request on each connection; {@link Workers}
 * sends them.
 */
public final class Worker {
    static final String LISTENING = "listening on port ";
    static final String FAILED = "failed: ";
    static final String SEPARATOR = "\n";

    private static final int BACKLOG = 500;
    /** Fits the limit of {@link DataOutputStream#writeUTF}. */
    private static final int LONGEST_ANSWER = 8_000;

    private final Map<String, Instance> instances = new ConcurrentHashMap<>();

    private final Library library;

    private Worker(Library library) {
        this.library = library;
    }

    public static void main(String[] arguments) throws IOException {
        Map.of("defaultLogLevel", System.getenv().getOrDefault("ORACLE_LOG", "warn"), "showDateTime", "true")
                .forEach((name, value) -> System.setProperty("org.slf4j.simpleLogger." + name, value));
        Worker worker = new Worker(Library.valueOf(arguments[0]));
        try (ServerSocket server = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress())) {
            System.out.println(LISTENING + server.getLocalPort() + ".");
            while (true) {
                Socket socket = server.accept();
                new Thread(() -> worker.serve(socket)).start();
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            String[] request =
                    new DataInputStream(socket.getInputStream()).readUTF().split(SEPARATOR);
            String answer;
            try {
                answer = answer(request);
            } catch (RuntimeException | LinkageError e) {
                StringWriter trace = new StringWriter();
                e.printStackTrace(new PrintWriter(trace));
                answer = FAILED + trace;
            }
            new DataOutputStream(socket.getOutputStream())
                    .writeUTF(answer.substring(0, Math.min(answer.length(), LONGEST_ANSWER)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot answer the test", e);
        }
    }

    private String answer(String[] request) {
        String name = request[1];
        return switch (request[0]) {
            case "start" -> {
                instances.put(name, new Instance(library, name, Integer.parseInt(request[2]), request[3], request[4]));
                yield "";
            }
            case "ready" -> String.valueOf(instances.get(name).isReady(Integer.parseInt(request[2])));
            case "describe" -> instances.get(name).toString();
            case "stop" -> String.valueOf(instances.remove(name).stop());
            default -> throw new IllegalArgumentException("unknown request " + request[0]);
        };
    }
}
