package io.ottla.streams.runtime.topics;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the application's own changelogs keep their records for as long as this version of their stores needs them. It lowers
 * nothing, because another version or an operator may want more. Thread-safe.
 */
public final class ChangelogRetention {
    private static final Logger LOG = LoggerFactory.getLogger(ChangelogRetention.class);

    private final Instance app;
    private volatile boolean raised;

    /** Asks the brokers nothing yet. */
    public ChangelogRetention(Instance app) {
        this.app = app;
    }

    /** Call before a task starts. Until one call has succeeded, it waits for the brokers if a store has windows or versions. */
    public void raiseOnce() {
        if (!raised) {
            synchronized (this) {
                if (!raised) {
                    raiseAll();
                    raised = true;
                }
            }
        }
    }

    private void raiseAll() {
        Map<ConfigResource, ConfigEntry> needs = new HashMap<>();
        Set<String> own = app.changelogTopics();
        new TopicDefinitions(app).withoutCounts().forEach((name, topic) -> {
            Map<String, String> settings = topic.configs();
            String key = settings.getOrDefault(TopicConfig.CLEANUP_POLICY_CONFIG, "")
                            .contains(TopicConfig.CLEANUP_POLICY_DELETE)
                    ? TopicConfig.RETENTION_MS_CONFIG
                    : TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG;
            if (own.contains(name) && settings.containsKey(key)) {
                needs.put(new ConfigResource(ConfigResource.Type.TOPIC, name), new ConfigEntry(key, settings.get(key)));
            }
        });
        if (!needs.isEmpty()) {
            var answers = app.brokers().admin().describeConfigs(needs.keySet()).values();
            needs.forEach((topic, need) -> raise(topic, need, Objects.requireNonNull(answers.get(topic))));
        }
    }

    private void raise(ConfigResource topic, ConfigEntry need, Future<Config> answer) {
        try {
            ConfigEntry found = Brokers.await(answer).get(need.name());
            if (found != null && millis(found) < millis(need)) {
                var change = new AlterConfigOp(need, AlterConfigOp.OpType.SET);
                Brokers.await(app.brokers()
                        .admin()
                        .incrementalAlterConfigs(Map.of(topic, List.of(change)))
                        .all());
                LOG.info("Raised {} of {} from {} to {}", need.name(), topic.name(), found.value(), need.value());
            }
        } catch (UnknownTopicOrPartitionException justCreated) {
            LOG.debug("Changelog {} is new, and has its settings", topic.name());
        } catch (RetriableException e) {
            throw e;
        } catch (ApiException | NumberFormatException refused) {
            LOG.warn(
                    "Cannot check or raise {} of {}, so a restore may lack state. Unless it is that high already, run"
                            + " 'ottla topic alter {} --config {}={}'. Cause: {}",
                    need.name(),
                    topic.name(),
                    topic.name(),
                    need.name(),
                    need.value(),
                    refused.getMessage());
        }
    }

    /** A negative time has no limit. */
    private static long millis(ConfigEntry setting) {
        long ms = Long.parseLong(setting.value().trim());
        return ms < 0 ? Long.MAX_VALUE : ms;
    }
}
