package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.cli.output.Console;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class OttlaCliTest {
    private final CapturedCli cli = new CapturedCli();

    /** Every path of words, such as {@code topic create}. */
    static List<String> commands() {
        List<String> paths = new ArrayList<>();
        collect("", new OttlaCli(Console.ofProcess()).root(), paths);
        return paths;
    }

    static List<String> shownCommands() {
        return commands().stream()
                .filter(path -> !command(path).usageMessage().hidden())
                .toList();
    }

    private static void collect(String prefix, CommandLine command, List<String> paths) {
        command.getSubcommands().forEach((name, subcommand) -> {
            paths.add(prefix + name);
            collect(prefix + name + " ", subcommand, paths);
        });
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandExplainsItself(String path) {
        int exitCode = cli.execute((path + " --help").split(" "));

        assertThat(exitCode).isZero();
        assertThat(cli.out()).contains("Usage: ottla " + path);
        assertThat(cli.err()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("shownCommands")
    void everyCommandsHelpHasAnExampleAndEachOptionOnce(String path) {
        CommandSpec command = command(path);

        cli.execute((path + " --help").split(" "));

        assertThat(cli.out()).as("an example in help.txt").containsPattern("Examples:\\R  # .*\\R  .*ottla " + path);
        List<String> lines = cli.out().lines().toList();
        assertThat(command.options())
                .filteredOn(option -> !option.hidden())
                .allSatisfy(option -> assertThat(lines)
                        .filteredOn(
                                line -> line.matches(" {2,6}(-[\\w-]+, )*" + option.longestName() + "([ =,\\[].*)?"))
                        .as(option.longestName())
                        .hasSize(1));
    }

    @Test
    void theGroupsOfTheHelpNameOnlyOptionsThatExist() {
        assertThat(CommandHelp.read().groups())
                .filteredOn(group -> !group.command().equals(CommandHelp.ALL))
                .isNotEmpty()
                .allSatisfy(group -> assertThat(
                                command(group.command()).optionsMap().keySet())
                        .containsAll(group.options()));
    }

    @Test
    void theHelpShowsOptionsInTheOrderOfTheirGroups() {
        cli.execute("produce", "--help");

        assertThat(cli.out())
                .startsWith("Usage: ottla produce [OPTIONS] TOPIC")
                .containsSubsequence(
                        "Input:", "--file", "--binary", "Keys:", "--key-subject", "Cluster:", "--bootstrap", "Login:");
    }

    private static CommandSpec command(String path) {
        String[] words = path.split(" ");
        CommandLine command = new OttlaCli(Console.ofProcess(), words[0]).root();
        for (String word : words) {
            command = command.getSubcommands().get(word);
        }
        return command.getCommandSpec();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandRefusesOptionsItDoesNotKnow(String path) {
        int exitCode = cli.execute((path + " --no-such-option").split(" "));

        assertThat(exitCode).isEqualTo(2);
        assertThat(cli.out()).isEmpty();
        assertThat(cli.err()).startsWith("ottla: ").contains("Usage: ottla " + path);
    }

    @Test
    void tellsItsVersion() {
        assertThat(cli.execute("--version")).isZero();
        assertThat(cli.out()).startsWith("Ottla ");
    }

    @Test
    void asksForACommandWhenThereIsNone() {
        assertThat(cli.execute()).isEqualTo(2);
        assertThat(cli.err()).contains("a command is missing");
    }

    @Test
    void suggestsTheNearestOption() {
        assertThat(cli.execute("topic", "list", "--bootstrp")).isEqualTo(2);
        assertThat(cli.err()).contains("did you mean --bootstrap?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topic list",
                "topic create t",
                "produce t",
                "tail t",
                "group list",
                "group reset g --topic t --shift-by -5",
                "cluster describe"
            })
    void saysInOneLineThatNoBrokerIsThere(String command) throws IOException {
        int exitCode = cli.execute((command + " --bootstrap 127.0.0.1:" + unusedPort()).split(" "));

        assertThat(exitCode).isEqualTo(1);
        assertThat(cli.out()).isEmpty();
        assertThat(cli.err()).startsWith("ottla: no broker at 127.0.0.1:").contains("ottla dev");
        assertThat(cli.err().lines()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dev --kafka 9092",
                "dev --set num.partitions",
                "tail t --from yesterday",
                "tail t --format %x",
                "tail t --max 0",
                "produce t --acks 2",
                "produce t --compression brotli",
                "topic create t --config retention.ms",
                "topic alter t",
                "topic list --bootstrap nowhere",
                "group reset g --topic t:x --to-latest",
                "group reset g --topic t",
                "group reset g --topic t --to-latest --to-earliest",
                "completion fish"
            })
    void treatsSenselessValuesAsWrongUsage(String command) {
        assertThat(cli.execute(command.split(" "))).isEqualTo(2);
        assertThat(cli.err()).startsWith("ottla: ").contains("--help");
    }

    @ParameterizedTest
    @CsvSource({
        "num.partitions=3, true, the settings are valid",
        "num.partition=3, false, num.partition",
        "ottla.balance.mode=false, false, ottla.balance.mode",
        "ottla.tier.url=s3://records/prod, true, the settings are valid",
        "ottla.tier.url=s4://records, false, ottla.tier.url",
        "ottla.tier.url=s3://minio:9000/records, false, ottla.tier.s3.endpoint",
        "ottla.connect.heap=much, false, ottla.connect.heap",
        "ottla.cluster.certificates=/no/such/folder, false, /no/such/folder"
    })
    void checksSettingsWithoutStartingANode(String setting, boolean valid, String said, @TempDir Path dir) {
        String anyPort = "127.0.0.1:0";
        Path data = dir.resolve("data");

        int code = cli.execute(
                "start",
                "--check",
                "--data=" + data,
                "--kafka=" + anyPort,
                "--http=" + anyPort,
                "--akka=" + anyPort,
                "--set=remote.log.storage.system.enable=true",
                "--set",
                setting);

        assertThat(code == 0).as(cli.err()).isEqualTo(valid);
        assertThat(valid ? cli.out() : cli.err()).contains(said);
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void saysThatAFileIsMissing() {
        assertThat(cli.execute("start", "--config", "/no/such/server.properties"))
                .isEqualTo(1);
        assertThat(cli.err().lines()).hasSize(1);
        assertThat(cli.err()).contains("/no/such/server.properties");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "zsh"})
    void completesForEachShellWithoutHiddenCommands(String shell) {
        assertThat(cli.execute("completion", shell)).isZero();
        assertThat(cli.out()).contains("complete -F _complete_ottla").doesNotContain("warm-archive");
    }

    private static int unusedPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
