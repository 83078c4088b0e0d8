package io.ottla.protocol.api.config;

import io.ottla.actors.config.describe.ConfigSource;
import io.ottla.actors.config.describe.ConfigSynonym;
import io.ottla.actors.config.describe.DescribedConfig;
import java.util.List;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;

/** Described settings as responses carry them. */
public final class ConfigEntries {
    private ConfigEntries() {}

    /** An entry of a {@link ReservedResource}. */
    static DescribeConfigsResourceResult readOnly(String name, String value) {
        return new DescribeConfigsResourceResult()
                .setName(name)
                .setValue(value)
                .setReadOnly(true)
                .setConfigSource(ConfigSource.DYNAMIC_TOPIC.id());
    }

    /** A setting in DescribeConfigs. */
    static DescribeConfigsResourceResult described(DescribedConfig config, boolean synonyms, boolean documentation) {
        return new DescribeConfigsResourceResult()
                .setName(config.name())
                .setValue(config.value().orElse(null))
                .setReadOnly(config.readOnly())
                .setConfigSource(config.source().id())
                .setIsSensitive(config.sensitive())
                .setConfigType(config.typeId())
                .setSynonyms(synonyms ? synonyms(config) : List.of())
                .setDocumentation(documentation ? config.documentation().orElse(null) : null);
    }

    /** A setting of a topic that was just created. */
    public static CreatableTopicConfigs created(DescribedConfig config) {
        return new CreatableTopicConfigs()
                .setName(config.name())
                .setValue(config.value().orElse(null))
                .setReadOnly(config.readOnly())
                .setConfigSource(config.source().id())
                .setIsSensitive(config.sensitive());
    }

    private static List<DescribeConfigsSynonym> synonyms(DescribedConfig config) {
        return config.synonyms().stream().map(ConfigEntries::synonym).toList();
    }

    private static DescribeConfigsSynonym synonym(ConfigSynonym synonym) {
        return new DescribeConfigsSynonym()
                .setName(synonym.name())
                .setValue(synonym.value().orElse(null))
                .setSource(synonym.source().id());
    }
}
