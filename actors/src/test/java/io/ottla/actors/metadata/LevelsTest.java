package io.ottla.actors.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.limits.level.Capability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link Capability} is the one table of the cluster's levels, for the code and for the manual. */
class LevelsTest {
    private static final Path ROOT = Path.of("..");
    private static final Path PAGE = ROOT.resolve("docs/upgrade.md");
    private static final Pattern ROW = Pattern.compile("(?m)^(\\| \\d+\\.\\d+\\.\\d+[^|]* \\| (\\d+) \\| ).* \\|$");

    /** A comparison with a number, a constant that holds one, and a message that names one. */
    private static final Pattern BARE_LEVEL = Pattern.compile(String.join(
            "|",
            "OTTLA_VERSION\\s*\\.level\\([^;?&|]*?\\)\\s*[<>=!]=?\\s*[\\dA-Z]+(?![a-z])",
            "[lL]evel(\\(\\))?\\s*([<>]=?|[=!]=)\\s*[2-9]",
            "\\b(int|short) (?!FROM_LEVEL|FIRST_WITH_LEVEL_ZERO)\\w*LEVEL\\w* = \\d",
            "\"[^\"\\n]*\\b(level|ottla\\.version (is|to)) \\d"));

    @Test
    void theManualListsEachCapabilityAtItsLevel() throws IOException {
        String text = ROW.matcher(Files.readString(PAGE))
                .replaceAll(row -> "$1" + describe(Integer.parseInt(row.group(2))) + " |");
        if (Boolean.getBoolean("ottla.docs.write")) {
            Files.writeString(PAGE, text);
        }

        assertThat(Files.readString(PAGE))
                .as("the table of levels in docs/upgrade.md: run this test with -Dottla.docs.write=true")
                .isEqualTo(text);
        assertThat(ROW.matcher(text).results().map(row -> Integer.parseInt(row.group(2))))
                .as("the levels that have a version in docs/upgrade.md")
                .hasSameElementsAs(IntStream.rangeClosed(Feature.OTTLA_VERSION.min(), Feature.OTTLA_VERSION.max())
                        .boxed()
                        .toList());
    }

    @Test
    void aClusterHasACapabilityFromItsLevelOn() {
        assertThat(Capability.values()).allSatisfy(capability -> {
            assertThat(capability.isAllowedAt(capability.level() - 1)).isFalse();
            assertThat(at(capability.level()).allows(capability)).isTrue();
            assertThat(at(Feature.OTTLA_VERSION.max()).allows(capability)).isTrue();
        });
    }

    @Test
    void aReleaseRunsAtItsOwnLevelAndAtTheOneBefore() {
        assertThat(Feature.OTTLA_VERSION.min()).isEqualTo(Feature.OTTLA_VERSION.max() - 1);
    }

    @Test
    void noMainSourceHasABareLevel() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : mainSources()) {
            String source = Files.readString(file);
            if (!file.endsWith("Capability.java")
                    && (source.contains("evel") || source.contains("LEVEL") || source.contains("ottla.version"))) {
                BARE_LEVEL.matcher(source).results().forEach(match -> found.add(file + ": " + match.group()));
            }
        }

        assertThat(found).as("levels that belong into Capability").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Feature.OTTLA_VERSION.level(image) < 2",
                "Feature.OTTLA_VERSION.level(node.metadata().image()) > FIRST;",
                "answer.level() >= 4",
                "private static final int WRITE_AHEAD_LEVEL = 4;",
                "\"It needs level 3 of ottla.version\""
            })
    void aBareLevelIsNoticed(String code) {
        assertThat(code).containsPattern(BARE_LEVEL);
    }

    private static MetadataImage at(int level) {
        return MetadataReplay.replay(MetadataImage.EMPTY, new MetadataEvent.ClusterLevelRaised(level));
    }

    private static List<Path> mainSources() throws IOException {
        List<Path> folders = Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> ROOT.resolve(module.group(1)).resolve("src/main/java"))
                .filter(Files::isDirectory)
                .toList();
        List<Path> sources = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        assertThat(sources).anyMatch(file -> file.endsWith("Capability.java"));
        return sources;
    }

    private static String describe(int level) {
        String all = Stream.of(Capability.values())
                .filter(capability -> capability.level() == level)
                .map(LevelsTest::describe)
                .collect(Collectors.joining("; "));
        return all.isEmpty() ? "none" : all;
    }

    /** What an operator knows it as. */
    private static String describe(Capability capability) {
        return switch (capability) {
            case WHOLE_BACKUP ->
                "[one key for all records](backup.md#the-key) in the store, and cheaper rounds of the backup";
            case STRICTER_CONTRACTS -> "[contracts](data-contracts.md) that demand formats or the newest versions";
            case RACK_PATHS -> "[replication through the store](zones.md), and leaders in one rack";
            case SCHEDULED_RECORDS -> "[scheduled records](scheduling.md)";
            case ORDERED_QUEUES ->
                "[order by key](reference/queues.md#order-by-key) and [redrives](reference/queues.md#redrive) in queues";
            case SAFE_STARTS -> "[safe starts](runbooks/recovery.md#restore-a-backup) from older folders";
            case SIGNED_CONNECTORS -> "[signed connectors](security/http.md#connectors)";
            case REPLICATED_DEFAULTS -> "[three replicas by default](durability.md#replicas), two of them in sync";
            case DURABLE_ELIGIBILITY ->
                "[two of three nodes serve](durability.md#after-a-power-failure) after a power failure";
            case GUARDED_DEAD_LETTERS -> "whole [dead letters](reference/queues.md#dead-letters) under ACLs";
            case STREAM_POSITIONS -> "short [positions](rest-proxy.md#positions-and-gaps) of streams over HTTP";
            case OLD_PASSWORDS -> "[old passwords](security/authentication.md#changing-a-password) that stay valid";
        };
    }
}
