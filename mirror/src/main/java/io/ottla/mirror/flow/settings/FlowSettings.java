package io.ottla.mirror.flow.settings;

import io.ottla.parts.stall.StallRule;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** The settings of one pair of clusters. It has no {@code toString}, because it holds secrets. */
public final class FlowSettings {
    private static final Pattern CONNECTION =
            Pattern.compile("bootstrap\\.servers|client\\.dns\\.lookup|(security|ssl|sasl)\\..*");
    private static final String JOBS =
            "(emit\\.(checkpoints|heartbeats|offset-syncs)|refresh\\.(groups|topics)|sync\\.(group\\.offsets|topic\\.(acls|configs)))";
    private static final Pattern FLAG =
            Pattern.compile("(" + JOBS + "\\.|heartbeats\\.replication\\.|ottla\\.aliases\\.)?enabled");
    private static final Pattern NUMBER =
            Pattern.compile(JOBS + "\\.interval\\.seconds|.*replication\\.factor|offset\\.storage\\.partitions");
    private static final Set<String> POSITIVE =
            Set.of("tasks.max", "admin.timeout.ms", "session.timeout.ms", "ottla.bytes.per.second", "ottla.stall.ms");
    /** These lists are also named {@code blacklist} in files for Kafka 2 and 3. */
    private static final List<String> EXCLUDES = List.of("topics", "groups", "config.properties");

    private static final Pattern OTHER = Pattern.compile(
            "clusters|name|listeners.*|(topics|groups)(\\.exclude|\\.blacklist)?|use\\.defaults\\.from"
                    + "|.*\\.class|.*\\.ms|(transforms|predicates|(key|value|header)\\.converter).*|(source|target|consumer|producer|admin"
                    + "|config|offset|offset-syncs|status|errors|metrics?|plugin|rest|dedicated|exactly|replication\\.policy)\\..*");

    public final String source;
    public final String target;
    /** What names topics, progress records, syncs and checkpoints. The file can make it differ from {@link #source}. */
    public final String sourceAlias;

    public final String targetAlias;
    public final Map<String, String> values;
    private final Map<String, String> file;

    public FlowSettings(String source, String target, Map<String, String> file) {
        this(source, target, file, true);
    }

    private FlowSettings(String source, String target, Map<String, String> file, boolean fileAliases) {
        this.source = source;
        this.target = target;
        this.file = file;
        Map<String, String> merged = new HashMap<>(file);
        merged.keySet().removeIf(name -> name.contains("->") || name.equals("enabled"));
        merged.putAll(MirrorFile.below(file, source + "->" + target + "."));
        sourceAlias = fileAliases ? merged.getOrDefault("source.cluster.alias", source) : source;
        targetAlias = fileAliases ? merged.getOrDefault("target.cluster.alias", target) : target;
        merged.put("source.cluster.alias", sourceAlias);
        merged.put("target.cluster.alias", targetAlias);
        for (String list : EXCLUDES) {
            String old = merged.get(list + ".blacklist");
            if (old != null) {
                merged.putIfAbsent(list + ".exclude", old);
            }
        }
        values = Map.copyOf(merged);
    }

    /** Whether an alias differs from the name of its cluster. */
    public boolean hasOwnAliases() {
        return !sourceAlias.equals(source) || !targetAlias.equals(target);
    }

    public FlowSettings withoutOwnAliases() {
        return new FlowSettings(source, target, file, false);
    }

    /** A short digest of the settings that decide which topics are copied, and to where. */
    public String selection() {
        Map<String, Set<String>> deciding = new TreeMap<>(Map.of("topics", Set.of(".*")));
        values.forEach((name, value) -> {
            if (name.matches(
                    "topics(\\.exclude)?|topic\\.filter\\.class|replication\\.policy\\..*|source\\.cluster\\.alias")) {
                deciding.put(name, new TreeSet<>(MirrorFile.list(value)));
            }
        });
        return Integer.toHexString(deciding.toString().hashCode());
    }

    public boolean toleratesErrors() {
        return "all".equalsIgnoreCase(values.get("errors.tolerance"));
    }

    public long stallLimitMs() {
        return number("ottla.stall.ms", (int) StallRule.DEFAULT_LIMIT_MS);
    }

    public String name() {
        return source + "->" + target;
    }

    public FlowSettings reversed() {
        return new FlowSettings(target, source, file);
    }

    /** The file's other flows that copy to the same target. */
    public List<FlowSettings> siblings() {
        return MirrorFile.list(file.getOrDefault("clusters", "")).stream()
                .filter(other -> !other.equals(source) && !other.equals(target))
                .map(other -> new FlowSettings(other, target, file))
                .filter(FlowSettings::copies)
                .toList();
    }

    public boolean copies() {
        return flag("enabled", false);
    }

    /** A setting of the Connect worker on the target. */
    public String worker(String name, String fallback) {
        return file.getOrDefault(target + "." + name, values.getOrDefault(name, fallback));
    }

    public boolean flag(String name, boolean fallback) {
        return (Boolean)
                ConfigDef.parseType(name, values.getOrDefault(name, String.valueOf(fallback)), ConfigDef.Type.BOOLEAN);
    }

    public int number(String name, int fallback) {
        String value = values.getOrDefault(name, String.valueOf(fallback));
        boolean ofWorker = name.startsWith("offset.storage.") || name.equals("session.timeout.ms");
        return (Integer) ConfigDef.parseType(name, ofWorker ? worker(name, value) : value, ConfigDef.Type.INT);
    }

    /** How often a job runs; empty if it is switched off. */
    public Optional<Duration> interval(String job, int defaultSeconds) {
        int seconds = number(job + ".interval.seconds", defaultSeconds);
        boolean enabled = flag(job + ".enabled", !job.equals("sync.group.offsets"));
        return enabled && seconds >= 0 ? Optional.of(Duration.ofSeconds(Math.max(1, seconds))) : Optional.empty();
    }

    public Duration timeout() {
        return Duration.ofMillis(number("admin.timeout.ms", 60_000));
    }

    public String connectGroup() {
        return file.getOrDefault(target + ".group.id", source + "-mm2");
    }

    /** The group of the flow's tasks on the target. */
    public String taskGroup() {
        return connectGroup() + "-ottla";
    }

    public String progressTopic() {
        return worker("offset.storage.topic", "mm2-offsets." + source + ".internal");
    }

    /** The alias of the cluster that holds the offset syncs. */
    public String syncCluster() {
        return switch (values.getOrDefault("offset-syncs.topic.location", "source")) {
            case "source" -> source;
            case "target" -> target;
            default -> throw new ConfigException("offset-syncs.topic.location must be source or target");
        };
    }

    /** The settings of a cluster's {@code admin}, {@code consumer} or {@code producer}. The most specific prefix wins. */
    public Map<String, String> client(String alias, String kind) {
        String side = alias.equals(source) ? "source." : "target.";
        // Clusters are often named source and target. Their settings must not reach the other cluster in the opposite
        // flow.
        String shared = file.containsKey(side + "bootstrap.servers") ? name() + "." + side : side;
        Map<String, String> client = new HashMap<>(file);
        client.putAll(MirrorFile.below(file, alias + "."));
        client.putAll(MirrorFile.below(values, side + "cluster."));
        client.keySet().removeIf(name -> !CONNECTION.matcher(name).matches());
        for (String prefix : List.of("", alias + ".", name() + ".", shared, name() + "." + side)) {
            client.putAll(MirrorFile.below(file, prefix + kind + "."));
        }
        if (alias.equals(target)) {
            client.putAll(MirrorFile.below(values, kind + ".override."));
        }
        return client;
    }

    void check() {
        for (String alias : List.of(source, target)) {
            if (!client(alias, "admin").getOrDefault("bootstrap.servers", "").matches(".+:\\d+,?")) {
                throw new ConfigException("set " + alias + ".bootstrap.servers to HOST:PORT");
            }
        }
        syncCluster();
        for (String name : values.keySet()) {
            if (FLAG.matcher(name).matches()) {
                flag(name, false);
            } else if (NUMBER.matcher(name).matches()) {
                number(name, 0);
            } else if (POSITIVE.contains(name) && number(name, 1) < 1) {
                throw new ConfigException(name + " must be at least 1");
            }
        }
    }

    /** Names that are typing errors, unless a user's class reads them. */
    public List<String> unknownNames() {
        List<String> clusters = MirrorFile.list(file.getOrDefault("clusters", ""));
        return values.keySet().stream()
                .filter(name ->
                        !POSITIVE.contains(name) && clusters.stream().noneMatch(alias -> name.startsWith(alias + ".")))
                .filter(name -> List.of(CONNECTION, FLAG, NUMBER, OTHER).stream()
                        .noneMatch(known -> known.matcher(name).matches()))
                .sorted()
                .toList();
    }
}
