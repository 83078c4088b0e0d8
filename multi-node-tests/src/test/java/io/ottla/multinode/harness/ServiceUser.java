package io.ottla.multinode.harness;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs nodes as the user nobody, as a package's service runs as a user of its own. That needs root, and a checkout that all can read. */
public final class ServiceUser {

    private static final List<String> SWITCH = List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");

    private ServiceUser() {}

    /** These settings with a new data folder. The node runs as the other user if this machine allows it. */
    public static NodeSettings run(NodeSettings settings, Path data) {
        Folders.make(data);
        if (!isAvailable()) {
            System.out.println("node " + settings.name() + " runs as the tests' own user");
            return settings.withData(data);
        }
        ClientProcess.command("chmod", "o+x", String.valueOf(data.getParent())).output();
        ClientProcess.command("chown", "65534:65534", data.toString()).output();
        return settings.withData(data)
                .at(new Place(settings.place().addresses(), SWITCH))
                .withEnvironment("HOME", data.toString())
                .withEnvironment("OTTLA_ARCHIVE", "off");
    }

    /** Whether nodes can run as the other user here. */
    public static boolean isAvailable() {
        List<String> probe = Stream.concat(
                        SWITCH.stream(),
                        Stream.of("test", "-r", Build.launcher().toString()))
                .toList();
        return ClientProcess.command("sh", "-c", "command -v setpriv").run().exitCode() == 0
                && ClientProcess.command(probe).run().exitCode() == 0;
    }
}
