package io.ottla.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ottla.actors.access.Caller;
import io.ottla.actors.config.catalogue.Catalogue;
import io.ottla.actors.config.catalogue.Setting;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.api.topic.AutoTopicCreation;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AuditedTest {
    private static final String READING =
            "API_VERSIONS|SASL_.*|FETCH|OFFSET_FOR_LEADER_EPOCH|LIST_.*|DESCRIBE_.*|.*_DESCRIBE";
    private static final String OF_RECORDS_AND_GROUPS =
            "PRODUCE|INIT_PRODUCER_ID|ADD_PARTITIONS_TO_TXN|END_TXN|TXN_OFFSET_COMMIT|WRITE_TXN_MARKERS"
                    + "|(JOIN|SYNC|LEAVE)_GROUP|((CONSUMER|SHARE)_GROUP_)?HEARTBEAT|OFFSET_FETCH"
                    + "|SHARE_(FETCH|ACKNOWLEDGE)|.*_SHARE_GROUP_(STATE|STATE_SUMMARY)|STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE";

    private static final String LOGGING_THEMSELVES =
            "(CREATE|RENEW|EXPIRE)_DELEGATION_TOKEN|METADATA|FIND_COORDINATOR|ADD_OFFSETS_TO_TXN|STREAMS_GROUP_HEARTBEAT";

    private final TestBroker node = TestBroker.start().withOrders(List.of(1), List.of(1));
    private final Logger logger = (Logger) LoggerFactory.getLogger("kafka.authorizer.logger");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stopListening() {
        logger.setLevel(null);
        logger.setAdditive(true);
        logger.detachAppender(log);
    }

    @Test
    void eachApiIsAuditedOrListedHere() {
        String listed = String.join("|", READING, OF_RECORDS_AND_GROUPS, LOGGING_THEMSELVES);

        assertThat(CompatibilityTableTest.served().all())
                .allSatisfy(handler -> assertThat(
                                handler.versions().api().name().matches(listed))
                        .as(handler.versions().api().name)
                        .isNotEqualTo(
                                (handler instanceof WrongCoordinator<?, ?> watch ? watch.handler() : handler)
                                        instanceof Audited));
    }

    @Test
    void onlyTheTopicsThatWereOrMayBeDeletedAreLogged() {
        var response = new DeleteTopicsResponseData();
        for (Errors error : List.of(Errors.NONE, Errors.TOPIC_AUTHORIZATION_FAILED, Errors.REQUEST_TIMED_OUT)) {
            response.responses()
                    .add(new DeleteTopicsResponseData.DeletableTopicResult()
                            .setName(error.name())
                            .setErrorCode(error.code()));
        }

        answer(new DeleteTopicsRequestData(), response);

        assertThat(lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("made DeleteTopic NONE"),
                        line -> assertThat(line).startsWith("may have made DeleteTopic REQUEST_TIMED_OUT"));
    }

    @Test
    void aResetIsLoggedAndAMembersCommitIsNot() {
        var request = new OffsetCommitRequestData()
                .setGroupId("billing")
                .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(
                                new OffsetCommitRequestData.OffsetCommitRequestPartition().setCommittedOffset(17)))));
        var response = new OffsetCommitResponseData()
                .setTopics(List.of(new OffsetCommitResponseData.OffsetCommitResponseTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetCommitResponseData.OffsetCommitResponsePartition()))));

        answer(request.setGenerationIdOrMemberEpoch(3), response);
        answer(request.setGenerationIdOrMemberEpoch(-1), response);

        assertThat(lines()).containsExactly("made SetOffsets billing with topic=orders, offset.0=17");
    }

    @Test
    void deletedGroupsElectionsAndLevelsAreLogged() {
        var deleted = new DeleteGroupsResponseData();
        deleted.results().add(new DeleteGroupsResponseData.DeletableGroupResult().setGroupId("billing"));
        var elected = new ElectLeadersResponseData.ReplicaElectionResult()
                .setTopic("orders")
                .setPartitionResult(List.of(
                        new ElectLeadersResponseData.PartitionResult().setPartitionId(1),
                        new ElectLeadersResponseData.PartitionResult()
                                .setErrorCode(Errors.ELECTION_NOT_NEEDED.code())));
        var raise = new UpdateFeaturesRequestData();
        raise.featureUpdates()
                .add(new UpdateFeaturesRequestData.FeatureUpdateKey()
                        .setFeature("ottla.version")
                        .setMaxVersionLevel((short) 6));

        answer(new DeleteGroupsRequestData(), deleted);
        answer(
                new ElectLeadersRequestData().setElectionType((byte) 1),
                new ElectLeadersResponseData().setReplicaElectionResults(List.of(elected)));
        answer(raise.setValidateOnly(true), new UpdateFeaturesResponseData());
        answer(raise.setValidateOnly(false), new UpdateFeaturesResponseData());

        assertThat(lines())
                .containsExactly(
                        "made DeleteGroup billing",
                        "made ElectLeaders orders with election.1=unclean",
                        "made ChangeLevel ottla.version with level=6");
    }

    @Test
    void addedPartitionsAreLoggedUnlessOnlyValidated() {
        var request = new CreatePartitionsRequestData();
        request.topics()
                .add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                        .setName("orders")
                        .setCount(5));
        var response = new CreatePartitionsResponseData()
                .setResults(List.of(new CreatePartitionsResponseData.CreatePartitionsTopicResult().setName("orders")));

        answer(request.setValidateOnly(true), response);
        answer(request.setValidateOnly(false), response);

        assertThat(lines()).containsExactly("made AddPartitions orders with partitions=5");
    }

    @Test
    void thePartitionsOfATopicShareALine() {
        var deleted = new DeleteRecordsResponseData.DeleteRecordsTopicResult().setName("orders");
        for (int partition = 0; partition < 3; partition++) {
            deleted.partitions()
                    .add(new DeleteRecordsResponseData.DeleteRecordsPartitionResult()
                            .setPartitionIndex(partition)
                            .setLowWatermark(7)
                            .setErrorCode(partition == 1 ? Errors.NOT_LEADER_OR_FOLLOWER.code() : 0));
        }
        var response = new DeleteRecordsResponseData();
        response.topics().add(deleted);

        answer(new DeleteRecordsRequestData(), response);

        assertThat(lines()).containsExactly("made DeleteRecords orders with before.0=7, before.2=7");
    }

    @Test
    void aReassignmentNamesItsReplicas() {
        var partition = new AlterPartitionReassignmentsRequestData.ReassignablePartition().setReplicas(List.of(2, 1));
        var topic = new AlterPartitionReassignmentsRequestData.ReassignableTopic()
                .setName("orders")
                .setPartitions(List.of(partition));
        var result = new AlterPartitionReassignmentsResponseData.ReassignableTopicResponse()
                .setName("orders")
                .setPartitions(List.of(new AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse()));

        answer(
                new AlterPartitionReassignmentsRequestData().setTopics(List.of(topic)),
                new AlterPartitionReassignmentsResponseData().setResponses(List.of(result)));

        assertThat(lines()).containsExactly("made ReassignPartitions orders with replicas.0=[2, 1]");
    }

    @Test
    void noSensitiveOrUnknownSettingShowsItsValue() {
        List<String> secrets =
                new ArrayList<>(List.of("unknown", "listener.name.a.plain.sasl.jaas.config", "config.unknown"));
        Catalogue.BROKER.all().stream()
                .filter(Setting::sensitive)
                .map(Setting::name)
                .forEach(secrets::add);

        for (String secret : secrets) {
            for (ConfigResource.Type type : EnumSet.complementOf(EnumSet.of(ConfigResource.Type.BROKER_LOGGER))) {
                set(type, "a", secret + "=hush");
            }
            set(ConfigResource.Type.TOPIC, "/links/a", secret + "=hush");
            set(ConfigResource.Type.TOPIC, "/nodes", secret + "=hush");
        }

        assertThat(lines()).hasSize(7 * secrets.size()).allMatch(line -> line.endsWith("=(hidden)"));
    }

    @Test
    void replacedSettingsAreLogged() {
        var resource = new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.GROUP.id())
                .setResourceName("g");
        resource.configs()
                .add(new AlterConfigsRequestData.AlterableConfig()
                        .setName("consumer.session.timeout.ms")
                        .setValue("50000"));
        var request = new AlterConfigsRequestData();
        request.resources().add(resource);
        var result = new AlterConfigsResponseData.AlterConfigsResourceResponse()
                .setResourceType(resource.resourceType())
                .setResourceName("g");

        answer(request, new AlterConfigsResponseData().setResponses(List.of(result)));

        assertThat(lines()).containsExactly("made ReplaceGroupSettings g with consumer.session.timeout.ms=50000");
    }

    @Test
    void aKeepersNotesAreNoChangeButAnOrderIs() {
        set(ConfigResource.Type.TOPIC, "/links/a", "action=update", "keeper.stall.1=orders");
        set(ConfigResource.Type.TOPIC, "/links/a", "action=update", "keeper.promote.1=orders");
        set(ConfigResource.Type.TOPIC, "/links/a", "action=delete", "keeper.stall.1=orders");

        assertThat(lines())
                .containsExactly(
                        "made ChangeLink a with action=update, keeper.promote.1=orders",
                        "made ChangeLink a with action=delete");
    }

    @Test
    void anAutomaticCreationNamesItsCauserAndNoUserThatItOnlyClaims() {
        node.caller = new Caller(new KafkaPrincipal("User", "bob"), InetAddress.getLoopbackAddress(), "PLAINTEXT");
        RequestContext cause = RequestContext.arriving(
                (short) 12,
                "app" + RequestContext.VOUCHER_MARK + "User:alice",
                node.caller,
                node.context(12).connection(),
                RequestBuffer.NONE);

        for (int twice = 0; twice < 2; twice++) {
            new AutoTopicCreation(node.broker())
                    .create(cause, List.of("fresh"))
                    .toCompletableFuture()
                    .join();
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsOnlyOnce("Principal = \"User:bob\" through = \"127.0.0.1 app\" made change = CreateTopic"
                        + " on resource = \"fresh\" with automatic=\"true\"");
    }

    private void set(ConfigResource.Type type, String name, String... entries) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(type.id())
                .setResourceName(name);
        for (String entry : entries) {
            String[] parts = entry.split("=", 2);
            resource.configs()
                    .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                            .setName(parts[0])
                            .setValue(parts[1]));
        }
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        var result = new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                .setResourceType(type.id())
                .setResourceName(name);
        answer(request, new IncrementalAlterConfigsResponseData().setResponses(List.of(result)));
    }

    @SuppressWarnings("unchecked") // The wrapper has the types of the handler.
    private void answer(ApiMessage request, ApiMessage response) {
        ApiHandler<ApiMessage, ApiMessage> handler = new ApiHandler<>() {
            @Override
            public ApiVersionRange versions() {
                return ApiVersionRange.of(
                        ApiKeys.forId(request.apiKey()),
                        request.lowestSupportedVersion(),
                        request.highestSupportedVersion());
            }

            @Override
            public void handle(RequestContext context, ApiMessage asked, Reply<ApiMessage> reply) {
                reply.complete(response);
            }
        };
        ((ApiHandler<ApiMessage, ApiMessage>) Audited.watch(node.broker(), handler))
                .handle(node.context(0), request, answer -> {});
    }

    private List<String> lines() {
        return log.list.stream()
                .map(event -> event.getFormattedMessage()
                        .replaceFirst("^.*?\" (made|may have made) change = (\\w+) on resource =", "$1 $2")
                        .replace("\"", ""))
                .toList();
    }
}
