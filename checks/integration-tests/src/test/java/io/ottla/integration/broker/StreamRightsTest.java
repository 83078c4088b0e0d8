package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.limits.conventions.ScheduledTopic;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stream over HTTP has its user's rights and login for as long as it is open. */
@Tag("system")
@Tag("part:security")
class StreamRightsTest extends SecuredHttpNodes {
    @Test
    void scheduledRecordsNeedTheRightOnTheirTopicAndBelongToTheirWriter() throws Exception {
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'a-later','partitions_count':1}");
        grant("dave", "TOPIC", "a-later", "WRITE");
        grant("dave", "TOPIC", ScheduledTopic.NAME, "READ");
        awaitMetadataOnBothNodes();
        String produce = "POST " + v3 + "/topics/a-later/records";
        String tomorrow = "{'delay_ms':86400000,'schedule_id':'same'," + RECORD.substring(1);
        for (String user : List.of("alice", "dave")) {
            soon().until(() -> send(1, user, produce, tomorrow).body(), body -> body.contains("schedule_number"));
        }

        for (int node = 1; node <= 2; node++) {
            assertThat(send(node, "admin", "GET /scheduled", "").body()).contains("User:alice", "User:dave");
            assertThat(send(node, "dave", "GET /scheduled", "").body())
                    .contains("User:dave")
                    .doesNotContain("alice");
            assertThat(send(node, "bob", "GET /scheduled", "").body()).contains("\"total\":0");
        }
        long ofAlice = new ObjectMapper()
                .readTree(expect(200, "alice", "GET /scheduled", ""))
                .at("/records/0/number")
                .asLong();
        expect(404, "dave", "DELETE /scheduled?topic=a-later&number=" + ofAlice, "");
        expect(403, "dave", "DELETE /scheduled?topic=a-later&id=same&writer=alice", "");
        expect(403, "dave", "GET /scheduled?writer=alice", "");
        expect(403, "dave", "GET /scheduled/node", "");
        expect(403, "dave", "GET " + v3 + "/topics/" + ScheduledTopic.NAME + "/records?from=beginning", "");
        expect(403, "bob", produce, tomorrow);
        // The leader checks a Kafka client's record in the same way.
        String headers =
                "{'headers':[{'name':'ottla.schedule.topic','value':'YS1vcmRlcnM='},{'name':'ottla.schedule.delay.ms','value':'MA=='}]}";
        assertThat(send(1, "dave", "POST " + v3 + "/topics/" + ScheduledTopic.NAME + "/records", headers)
                        .body())
                .contains("User:dave is not authorized", "WRITE on topic a-orders");

        expect(200, "dave", "DELETE /scheduled?topic=a-later&id=same", "");
        expect(200, "admin", "DELETE /scheduled?topic=a-later&id=same&writer=alice", "");
        send(1, "dave", produce, "{'delay_ms':0," + RECORD.substring(1));
        awaitBody("admin", "GET /console/api/topics/a-later/records", "hello");
    }

    @Test
    void aMembersStreamEndsWhenItsGroupIsDenied() throws Exception {
        String members = v3 + "/consumer-groups/a-denied/members";
        expect(201, "alice", "POST " + members, "{'member_name':'m','topics':['a-orders']}");
        HttpResponse<Stream<String>> stream = client.send(
                request(1, members + "/m/records")
                        .headers("Authorization", basic("alice:secret"), "Accept", "text/event-stream")
                        .build(),
                HttpResponse.BodyHandlers.ofLines());

        expect(201, "admin", "POST " + v3 + "/acls", acl("GROUP", "a-denied").replace("ALLOW", "DENY"));

        assertThat(CompletableFuture.supplyAsync(() -> stream.body().toList()).get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .anyMatch(line -> line.contains("40301"));
    }

    @Test
    void aStreamEndsWithTheReasonWhenReadIsRevoked() throws Exception {
        grantCarol("TOPIC", "c-live", "READ");
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'c-live','partitions_count':1}");
        awaitMetadataOnBothNodes();
        CompletableFuture<String> events = openStream("carol", "c-live");

        expect(
                200,
                "admin",
                "DELETE " + v3 + "/acls?resource_type=TOPIC&resource_name=c-live&pattern_type=LITERAL"
                        + "&operation=READ&permission=ALLOW",
                "");
        awaitMetadataOnBothNodes();
        produce("admin", "c-live", RECORD);

        assertThat(events.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .contains("event: error", "40301", "READ on topic c-live")
                .doesNotContain("offset");
    }

    @Test
    void aTicketOpensItsStreamOnEveryNodeWithItsUsersRights() throws Exception {
        String stream = withTicket("alice", "/topics/a-orders/records", "live=false");

        assertThat(status(client, request(1, stream))).isEqualTo(200);
        assertThat(status(client, request(1, stream + "&from=beginning"))).isEqualTo(401);
        expect(403, "carol", "POST " + v3 + "/topics/a-orders/records:ticket", "");
        assertThat(status(
                        client,
                        request(1, v3 + "/topics/a-orders/records:ticket").POST(HttpRequest.BodyPublishers.noBody())))
                .isEqualTo(401);
        expect(403, "carol", "GET " + v3 + "/topics/a-orders/records:newest?key=a", "");
        expect(404, "alice", "GET " + v3 + "/topics/a-orders/records:newest?key=absent", "");
    }

    /** The stream's path and query, with a ticket that the second node has issued. */
    private static String withTicket(String user, String path, String query) {
        String answer = eventually(2, user, "POST " + v3 + path + ":ticket?" + query, "");
        return v3 + path + "?" + query + "&ticket=" + answer.replaceFirst(".*\"ticket\":\"([^\"]+).*", "$1");
    }

    @Test
    void aRecordThatWasDecodedForOneReaderNeedsTheRightOnItsSubjectForTheNext() throws Exception {
        grantCarol("TOPIC", "c-shared", "READ");
        expect(201, "admin", "POST " + v3 + "/topics", "{'topic_name':'c-shared','partitions_count':1}");
        awaitMetadataOnBothNodes();
        String path = v3 + "/topics/c-shared/records?value_format=DECODED&limit=1";
        CompletableFuture<String> first = openStream(() -> events("admin", path));
        produce("admin", "c-shared", "{'value':{'type':'AVRO','schema':'\\'int\\'','data':4711}}");
        assertThat(first.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).contains("\"data\":4711");

        assertThat(openStream(() -> events("carol", path + "&from=beginning")).get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .contains("READ on a subject")
                .doesNotContain("\"data\":4711");
    }

    private static HttpRequest events(String user, String path) {
        return request(1, path)
                .headers("Authorization", basic(user + ":secret"), "Accept", "text/event-stream")
                .build();
    }

    @Test
    @Tag("long")
    void aStreamEndsWithTheReasonWhenItsTokenExpires() throws Exception {
        CompletableFuture<String> lasting = openStream(() -> bearer(3600), "a-orders");
        CompletableFuture<String> expiring = openStream(() -> bearer(7), "a-orders");

        assertThat(expiring.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .contains("event: error", "\"error_code\":401", "expired");
        assertThat(lasting.isDone()).isFalse();
    }

    private static String bearer(int lifetimeSeconds) throws Exception {
        return "Bearer " + SecuredListeners.signedToken(issuer, "alice", "kafka", lifetimeSeconds);
    }

    @Test
    @Tag("long")
    void streamsEndWithTheReasonWhenTheirUserIsDeleted() throws Exception {
        try (Admin admin = Admin.create(Map.<String, Object>of(
                "bootstrap.servers",
                cluster.listener("SASL_SSL"),
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                ScramLoginModule.class.getName() + " required username=admin password=secret;",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.certificateFile().toString()))) {
            ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("erin", scram, "secret")))
                    .all()
                    .get();
            grant("erin", "TOPIC", "a-orders", "ALL");
            awaitMetadataOnBothNodes();
            String withTicket = withTicket("erin", "/topics/a-orders/records", "live=true");
            CompletableFuture<String> unaffected = openStream("alice", "a-orders");
            List<CompletableFuture<String>> streams = List.of(
                    openStream("erin", "a-orders"),
                    openStream(() -> request(1, withTicket)
                            .header("Accept", "text/event-stream")
                            .build()),
                    openSocket("erin", "/topics/a-orders/records"),
                    openSocket("erin", "/topics/a-orders/records:produce"));

            admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion("erin", scram.mechanism())))
                    .all()
                    .get();

            for (CompletableFuture<String> stream : streams) {
                assertThat(stream.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).contains("\"error_code\":401", "revoked");
            }
            assertThat(unaffected.isDone()).isFalse();
        }
    }
}
