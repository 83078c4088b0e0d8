package io.ottla.multinode.kubernetes;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What runs the commands of pods. */
interface Containers {
    /** Runs them on this machine with the built jar. A volume is not mounted, so its path is replaced by its folder. */
    Containers WITHOUT_IMAGE = new Containers() {
        @Override
        public String pathOf(String mountPath, Path folder) {
            return folder.toString();
        }

        @Override
        public ClientProcess command(List<String> words, Map<String, String> environment, Map<String, Path> mounts) {
            // Unlike this JVM, env looks the program up on the new PATH.
            ClientProcess command = ClientProcess.command(
                            Stream.concat(Stream.of("env"), words.stream()).toList())
                    .environment("PATH", Build.launcher().getParent() + ":" + System.getenv("PATH"))
                    .environment("OTTLA_BUILD", "off");
            environment.forEach(command::environment);
            return command;
        }
    };

    /** Where a command finds a volume. */
    String pathOf(String mountPath, Path folder);

    /** A command with its environment, and with the folders of its volumes by their mount paths. */
    ClientProcess command(List<String> words, Map<String, String> environment, Map<String, Path> mounts);
}
