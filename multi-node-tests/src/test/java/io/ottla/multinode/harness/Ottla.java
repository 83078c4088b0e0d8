package io.ottla.multinode.harness;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code ottla} command, run as a script runs it. */
public final class Ottla {
    private Ottla() {}

    /** A command that needs no cluster, or is told of one among its words. */
    public static ClientProcess run(String... words) {
        return ClientProcess.command(Stream.concat(Stream.of(Build.launcher().toString()), Stream.of(words))
                        .toArray(String[]::new))
                .environment("OTTLA_BUILD", "off");
    }

    /** A command of the cluster at an address. */
    public static ClientProcess at(String bootstrap, String... words) {
        return run(List.of(words), List.of("--bootstrap", bootstrap), credentials(bootstrap));
    }

    /** A command that calls the HTTP port of a node. */
    public static ClientProcess through(OttlaProcess node, String... words) {
        String address = node.addresses().http();
        return run(List.of(words), List.of("--url", TlsPorts.url(address)), credentials(address));
    }

    private static ClientProcess run(List<String> words, List<String> target, List<String> credentials) {
        return run(Stream.of(words, target, credentials).flatMap(List::stream).toArray(String[]::new));
    }

    /** The file lies beside the client's key. */
    private static List<String> credentials(String address) {
        Map<String, String> settings = TlsPorts.settings(address);
        if (!settings.containsKey("ssl.keystore.location")) {
            return List.of();
        }
        Path file = Path.of(settings.get("ssl.keystore.location")).resolveSibling("client.properties");
        String text = settings.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
        return List.of("--client-config", Folders.write(file, text).toString());
    }
}
