package io.ottla.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.protocol.Broker;
import io.ottla.protocol.api.group.GroupHandlers;
import io.ottla.protocol.api.records.DataHandlers;
import io.ottla.protocol.api.share.ShareHandlers;
import io.ottla.protocol.api.streams.StreamsHandlers;
import io.ottla.protocol.api.transaction.TransactionHandlers;
import io.ottla.protocol.metrics.TrafficMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/**
 * The API table in docs/compatibility.md is generated from the handlers; {@code -Dottla.docs.write=true} regenerates it.
 */
class CompatibilityTableTest {
    private static final String BEGIN = "<!-- compatibility: generated -->\n";
    private static final String END = "<!-- compatibility: end -->";
    private static final Path PAGE = Path.of("..", "docs", "compatibility.md");

    /** Client telemetry: a broker of Kafka advertises it only with a plugin that takes it. */
    private static final Set<ApiKeys> WITH_A_PLUGIN_ONLY =
            Set.of(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, ApiKeys.PUSH_TELEMETRY);

    @Test
    void pageListsTheImplementedApis() throws IOException {
        String page = Files.readString(PAGE);
        int begin = page.indexOf(BEGIN) + BEGIN.length();
        int end = page.indexOf(END);
        String table = table(served());
        if (Boolean.getBoolean("ottla.docs.write")) {
            Files.writeString(PAGE, page.substring(0, begin) + table + page.substring(end));
            return;
        }
        assertThat(page.substring(begin, end))
                .as("docs/compatibility.md; -Dottla.docs.write=true regenerates it")
                .isEqualTo(table);
    }

    static ApiHandlers served() {
        Broker broker = TestBroker.start().broker();
        List<ApiHandler<?, ?>> all = new ArrayList<>();
        all.addAll(DataHandlers.create(broker));
        all.addAll(AdminHandlers.create(broker));
        all.addAll(GroupHandlers.create(broker));
        all.addAll(StreamsHandlers.create(broker));
        all.addAll(ShareHandlers.create(broker, new TrafficMetrics()));
        all.addAll(TransactionHandlers.create(broker));
        return ApiHandlers.advertised(broker, all);
    }

    private static String table(ApiHandlers handlers) {
        StringBuilder text =
                new StringBuilder("| API | versions here | versions of Kafka 4.4 |\n| --- | --- | --- |\n");
        List<ApiVersion> kafka = ofKafka();
        for (ApiVersion api : kafka) {
            handlers.find(ApiKeys.forId(api.apiKey()))
                    .ifPresent(handler -> text.append("| ")
                            .append(ApiKeys.forId(api.apiKey()).name)
                            .append(" | ")
                            .append(versions(
                                    handler.versions().min(), handler.versions().max()))
                            .append(" | ")
                            .append(versions(api.minVersion(), api.maxVersion()))
                            .append(" |\n"));
        }
        String missing = kafka.stream()
                .map(api -> ApiKeys.forId(api.apiKey()))
                .filter(api -> handlers.find(api).isEmpty())
                .map(api -> api.name)
                .sorted()
                .collect(Collectors.joining(", "));
        return text.append("\nNot supported, and therefore not advertised: ")
                .append(missing)
                .append(".\n")
                .toString();
    }

    private static List<ApiVersion> ofKafka() {
        return ApiKeys.apisForListener(ListenerType.BROKER).stream()
                .filter(api -> !WITH_A_PLUGIN_ONLY.contains(api))
                .map(api -> api.toApiVersionForApiResponse(false, ListenerType.BROKER))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(ApiVersion::apiKey))
                .toList();
    }

    private static String versions(int min, int max) {
        return min == max ? String.valueOf(min) : min + " to " + max;
    }
}
