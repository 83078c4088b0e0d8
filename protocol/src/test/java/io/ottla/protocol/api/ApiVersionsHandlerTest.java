package io.ottla.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.protocol.api.records.DataHandlers;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ApiVersionsHandlerTest {
    private final TestBroker node = TestBroker.start();
    private final ApiHandlers handlers = ApiHandlers.advertised(node.broker(), DataHandlers.create(node.broker()));
    private final ApiVersionsHandler handler =
            (ApiVersionsHandler) handlers.find(ApiKeys.API_VERSIONS).orElseThrow();

    @Test
    void listsEveryHandlerAndItselfInEveryVersion() {
        IntStream.rangeClosed(0, 5).forEach(version -> {
            ApiVersionsResponseData response = node.ask(handler, version, named());
            assertThat(response.errorCode()).isZero();
            assertThat(response.apiKeys()).hasSameSizeAs(handlers.all());
            handlers.all()
                    .forEach(listed -> assertThat(
                                    response.apiKeys().find(listed.versions().api().id))
                            .isEqualTo(entry(listed.versions())));
        });
    }

    @Test
    void listsProduceFromZeroAndInitProducerIdWithoutItsUnstableVersion() {
        ApiVersionsResponseData response = node.ask(handler, 4, named());

        assertThat(response.apiKeys().find(ApiKeys.PRODUCE.id).minVersion()).isZero();
        assertThat(response.apiKeys().find(ApiKeys.PRODUCE.id).maxVersion()).isEqualTo((short) 13);
        assertThat(response.apiKeys().find(ApiKeys.INIT_PRODUCER_ID.id).maxVersion())
                .isEqualTo((short) 5);
    }

    @Test
    void tellsWhichKafkaTheClusterIsLike() {
        ApiVersionsResponseData response = node.ask(handler, 4, named());

        assertThat(response.finalizedFeatures().find("metadata.version").maxVersionLevel())
                .isEqualTo((short) 33);
        assertThat(response.finalizedFeatures().find("transaction.version").maxVersionLevel())
                .isEqualTo((short) 2);
        assertThat(response.finalizedFeatures().find("group.version").maxVersionLevel())
                .isEqualTo((short) 1);
        assertThat(response.finalizedFeatures()).hasSize(Feature.values().length);
        assertThat(response.finalizedFeaturesEpoch()).isEqualTo(node.image().sequenceNr());
    }

    @Test
    void offersShareAndStreamsGroups() {
        List<ApiVersionRange> apis = List.of(
                ApiVersionRange.of(ApiKeys.SHARE_FETCH, 1, 2),
                ApiVersionRange.of(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0, 1));
        ApiVersionsHandler offering = ApiVersionsHandler.create(node.broker(), apis);
        ApiVersionsResponseData after = node.ask(offering, 4, named());

        assertThat(after.apiKeys()).hasSize(3);
        assertThat(after.finalizedFeatures().find("share.version").maxVersionLevel())
                .isEqualTo((short) 2);
        assertThat(after.finalizedFeatures().find("streams.version").maxVersionLevel())
                .isEqualTo((short) 1);
    }

    /** Java clients of the years before throw at it, and never connect. */
    @Test
    void hidesFeaturesThatBeginAtLevelZeroFromOldAskers() {
        assertThat(node.ask(handler, 3, named()).supportedFeatures())
                .isNotEmpty()
                .allSatisfy(feature -> assertThat(feature.minVersion()).isPositive());
        assertThat(node.ask(handler, 4, named()).supportedFeatures().find("transaction.version"))
                .isNotNull();
    }

    /** Every client throws at a level of 0. */
    @Test
    void leavesOutAFeatureThatWasTakenDownToNothing() {
        node.publish(new MetadataEvent.FeatureChanged("transaction.version", 0));

        assertThat(node.ask(handler, 4, named()).finalizedFeatures().find("transaction.version"))
                .isNull();
    }

    @Test
    void refusesAClientWithoutAProperName() {
        assertThat(error(4, new ApiVersionsRequestData())).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(4, named().setClientSoftwareName("--"))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(2, new ApiVersionsRequestData())).isEqualTo(Errors.NONE);
    }

    @Test
    void sendsAwayWhoMeansAnotherNodeOrCluster() {
        assertThat(error(5, named().setClusterId("cluster-id").setNodeId(1))).isEqualTo(Errors.NONE);
        assertThat(error(5, named().setClusterId("cluster-id").setNodeId(2))).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
        assertThat(error(5, named().setClusterId("another").setNodeId(1))).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
    }

    @Test
    void aJavaClientThatMeansAnotherNodeOfThisClusterLosesOnlyThisConnection() {
        ApiVersionsRequestData java =
                named().setClientSoftwareName("apache-kafka-java").setClientSoftwareVersion("4.4.0");

        assertThat(error(5, java.setClusterId("cluster-id").setNodeId(2))).isEqualTo(Errors.BROKER_NOT_AVAILABLE);
        assertThat(error(5, java.setClusterId("cluster-id").setNodeId(99))).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
        assertThat(error(5, java.setClusterId("another").setNodeId(2))).isEqualTo(Errors.REBOOTSTRAP_REQUIRED);
    }

    @Test
    void aJavaClientThatFindsNoRightNodeIsSentBackToItsBootstrapServers() {
        ApiVersionsRequestData java = named().setClientSoftwareName("apache-kafka-java")
                .setClientSoftwareVersion("4.4.0")
                .setClusterId("cluster-id")
                .setNodeId(2);

        await().atMost(Duration.ofSeconds(30)).until(() -> error(5, java) == Errors.REBOOTSTRAP_REQUIRED);
    }

    @Test
    void isNeverServedTwice() {
        assertThatThrownBy(() -> ApiHandlers.of(List.of(handler, handler)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("API_VERSIONS has two handlers");
    }

    private Errors error(int version, ApiVersionsRequestData request) {
        return Errors.forCode(node.ask(handler, version, request).errorCode());
    }

    private static ApiVersionsRequestData named() {
        return new ApiVersionsRequestData().setClientSoftwareName("test").setClientSoftwareVersion("1.0");
    }

    private static ApiVersion entry(ApiVersionRange range) {
        ApiVersion entry = new ApiVersion()
                .setApiKey(range.api().id)
                .setMinVersion(range.min())
                .setMaxVersion(range.max());
        entry.setPrev(org.apache.kafka.common.utils.internals.ImplicitLinkedHashCollection.INVALID_INDEX);
        return entry;
    }
}
