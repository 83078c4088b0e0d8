package io.ottla.server.cli.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.actors.config.TopicSettings;
import io.ottla.admin.Times;
import io.ottla.limits.conventions.ContractSettings;
import io.ottla.records.SchemaCatalog;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.contract.Breach;
import io.ottla.records.contract.Contract;
import io.ottla.records.contract.ContractCheck;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.server.cli.options.RegistryAddress;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla schema validate TOPIC}: judges stored records as a broker judges new ones. It changes nothing. */
@Command(name = "validate", description = "Check a topic's records against its contract; exit code 1 if one breaks it.")
public final class ValidateCommand implements Callable<Integer> {
    private static final int API_TIMEOUT_MS = 15_000;

    private final Console console;
    private final Map<String, Long> byCause = new TreeMap<>();
    private long read;
    private long wrong;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private RegistryAddress registry;

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "Try this setting of a contract in place of the topic's. May be repeated.")
    private List<String> configs = List.of();

    @Option(
            names = "--from",
            paramLabel = "WHERE",
            description = "An OFFSET, or a TIME such as 2026-11-22T10:00:00Z or 15m (default: the beginning).")
    private String from = "beginning";

    @Option(names = "--show", paramLabel = "n", description = "List at most n wrong records (default: 20).")
    private long shown = 20;

    public ValidateCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Map<String, String> tried = tried();
        TailStart start = TailStart.parse("--from", from, new Times(Clock.systemUTC(), console.err()::println));
        cluster.requireBroker();
        Map<String, Object> settings = TailConsumer.withoutTraces(
                cluster.clientSettings(Map.of(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, API_TIMEOUT_MS)));
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
        try (Consumer<byte[], byte[]> consumer = new TailConsumer(settings, console.err())) {
            TailReader reader = TailReader.of(cluster, consumer, topic, null, true, console.err());
            ContractCheck check =
                    new ContractCheck(contract(tried), registry.catalog(cluster), DecodeLimit.OF_COMMAND, id -> {});
            check.findUncheckable().ifPresent(why -> console.err().println("ottla: " + Words.oneLine(why)));
            reader.remarks(start).forEach(remark -> console.err().println("ottla: " + remark));
            reader.read(start, false, new RecordPrinter(console.out(), Long.MAX_VALUE, record -> line(check, record)));
        } catch (SchemaCatalog.Unavailable outage) {
            throw new CommandFailure("the records cannot be checked: " + outage.getMessage(), outage);
        }
        console.out().println(wrong + " of " + read + " records break the contract");
        byCause.forEach((cause, count) -> console.out().println("  " + cause + ": " + count));
        return wrong == 0 ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private Map<String, String> tried() {
        Map<String, String> tried = KeyValues.parseAll("--config", configs);
        for (String name : tried.keySet()) {
            if (!ContractSettings.NAMES.contains(name)) {
                throw new UsageError("--config: " + name + " is no setting of a contract; use "
                        + String.join(
                                ", ", ContractSettings.NAMES.stream().sorted().toList()));
            }
        }
        TopicSettings.findFault(tried).ifPresent(fault -> {
            throw new UsageError("--config: " + fault);
        });
        return tried;
    }

    private Contract contract(Map<String, String> tried) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Map<String, String> settings = new HashMap<>();
        try (Admin admin = cluster.admin()) {
            Await.result(admin.describeConfigs(List.of(resource)).all()).values().stream()
                    .flatMap(config -> config.entries().stream())
                    .filter(entry -> entry.value() != null && !entry.isDefault())
                    .forEach(entry -> settings.put(entry.name(), entry.value()));
        }
        settings.putAll(tried);
        if (!ContractSettings.isOn(settings)) {
            throw new UsageError("topic '" + topic + "' has no contract; try one with --config "
                    + ContractSettings.VALUES + "=true");
        }
        return Contract.of(topic, settings);
    }

    private byte[] line(ContractCheck check, ConsumerRecord<byte[], byte[]> record) {
        read++;
        Optional<Breach> breach = check.judge(record);
        if (breach.isEmpty()) {
            return new byte[0];
        }
        byCause.merge(breach.get().cause().label(), 1L, Long::sum);
        String line = "partition " + record.partition() + ", offset " + record.offset() + ": "
                + Words.oneLine(breach.get().message()) + System.lineSeparator();
        return ++wrong <= shown ? line.getBytes(UTF_8) : new byte[0];
    }
}
