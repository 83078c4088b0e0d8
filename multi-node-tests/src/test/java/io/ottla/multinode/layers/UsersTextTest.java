package io.ottla.multinode.layers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Users' files and request bodies become text in the module {@code text} alone, which knows their encodings and byte order marks. */
class UsersTextTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
    private static final Pattern DECODING = Pattern.compile(
            "Files\\s*(\\.|::)(readString|readAllLines|readAllBytes|newInputStream|newBufferedReader|lines)\\b|new (FileReader|FileInputStream|InputStreamReader|Scanner)\\(|(\\.|::)(utf8String|decodeString)\\b");

    /** They read what Ottla, its child processes or the kernel wrote. */
    private static final Set<String> OWN_TEXT = Set.of(
            "Checkpoint",
            "CleanShutdown",
            "DevNode",
            "HeldLogs",
            "UnforcedTopicsFile",
            "JsonError",
            "KnownLogDirs",
            "MetaProperties",
            "Pipe",
            "ProcessIo",
            "ProduceEndpoints",
            "Profiles",
            "Promise",
            "Refusals",
            "SettingTable",
            "StateDirectory",
            "UnsentChunks",
            "Utf8Arguments",
            "VotersFile");

    /** They read binary files, or only look whether a file is one. */
    private static final Set<String> BYTES = Set.of(
            "DescriptorOptions",
            "JournalEnd",
            "KerberosFiles",
            "ListenerJaas",
            "QuorumFolder",
            "RecoveredUser",
            "Registration",
            "ReloadingEngines",
            "SettingsCipher",
            "StoreLayout",
            "StorePosition",
            "TlsFiles",
            "VoterStore");

    @Test
    void noOtherModuleDecodesThem() throws IOException {
        List<String> decoding = new ArrayList<>();
        List<String> modules = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();
        for (String module : modules) {
            Path folder = ROOT.resolve(module).resolve("src/main/java");
            if (Files.isDirectory(folder)
                    && !Set.of("platform/text", "benchmarks", "checks/test-budget")
                            .contains(module)) {
                addDecoding(folder, decoding);
            }
        }

        assertThat(decoding)
                .as("use TextFiles for a file, and RequestText or Json.parse for a body")
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(OWN_TEXT.stream(), BYTES.stream()).toList());
    }

    private static void addDecoding(Path folder, List<String> decoding) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                if (DECODING.matcher(Files.readString(file)).find()) {
                    decoding.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
    }
}
