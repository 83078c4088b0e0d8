package io.ottla.multinode.oracle;

import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The {@link Worker} processes, each started at its first use. One signal to a worker hits the victims of all seeds of a wave. */
final class Workers {
    private static final int ANSWER_WITHIN_MS = 120_000;
    private static final Pattern PORT = Pattern.compile(Worker.LISTENING + "(\\d+)\\.");

    /** What will happen to a worker. */
    enum Fate {
        STEADY,
        PAUSED,
        KILLED
    }

    /** A running worker. */
    record Handle(PeerProcess process, int port) {
        /** Sends a request. Throws if the worker reports a failure. */
        String ask(Object... words) {
            if (!process.isAlive()) {
                throw new IllegalStateException("the worker of " + words[1] + " has ended");
            }
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout(ANSWER_WITHIN_MS);
                new DataOutputStream(socket.getOutputStream())
                        .writeUTF(Stream.of(words).map(String::valueOf).collect(Collectors.joining(Worker.SEPARATOR)));
                String answer = new DataInputStream(socket.getInputStream()).readUTF();
                if (answer.startsWith(Worker.FAILED)) {
                    throw new IllegalStateException(words[1] + " " + answer);
                }
                return answer;
            } catch (IOException e) {
                throw new UncheckedIOException("no answer to " + words[0] + " " + words[1], e);
            }
        }
    }

    private record Role(Library library, Fate fate) {}

    private final Peers peers;
    private final boolean onlyKafka;
    private final Map<Role, Handle> running = new HashMap<>();

    /** With {@code onlyKafka}, Kafka's library also plays the part of Ottla's. */
    Workers(Peers peers, boolean onlyKafka) {
        this.peers = peers;
        this.onlyKafka = onlyKafka;
    }

    synchronized Handle get(Library library, Fate fate) {
        return running.computeIfAbsent(new Role(onlyKafka ? Library.KAFKA : library, fate), this::start);
    }

    synchronized void pause() {
        with(Fate.PAUSED).forEach(PeerProcess::sigstop);
    }

    synchronized void resume() {
        with(Fate.PAUSED).forEach(PeerProcess::sigcont);
    }

    synchronized void kill() {
        with(Fate.KILLED).forEach(PeerProcess::kill9);
        running.keySet().removeIf(role -> role.fate() == Fate.KILLED);
    }

    private Stream<PeerProcess> with(Fate fate) {
        return running.entrySet().stream()
                .filter(worker -> worker.getKey().fate() == fate)
                .map(worker -> worker.getValue().process());
    }

    private Handle start(Role role) {
        Path folder = peers.folder((role.library() + "-" + role.fate()).toLowerCase(Locale.ROOT));
        PeerProcess process = peers.startWithStreams(
                folder,
                role.library() == Library.OTTLA,
                Worker.class,
                role.library().name());
        Matcher line =
                Awaitility.await("the port of " + folder).until(() -> PORT.matcher(process.log()), Matcher::find);
        return new Handle(process, Integer.parseInt(line.group(1)));
    }
}
