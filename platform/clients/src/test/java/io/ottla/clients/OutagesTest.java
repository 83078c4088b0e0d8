package io.ottla.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.List;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutagesTest {
    /** Has the name and the message of the exception of Confluent's client. */
    private static final class RestClientException extends Exception {
        RestClientException(int code) {
            super("refused; error code: " + code);
        }
    }

    @Test
    void aFailedConnectionIsAnOutageAndARecordThatEndsEarlyIsNone() {
        assertThat(List.of(new ConnectException(), new UnknownHostException(), new TimeoutException()))
                .allMatch(cause -> Outages.isOutage(new SerializationException("id 7", cause)));
        assertThat(Outages.isOutage(new SerializationException("id 7", new EOFException())))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"404,true", "401,true", "50005,true", "42205,true", "40403,false", "409,false", "42201,false"})
    void onlyARefusalOfTheSchemaBlamesTheRecord(int code, boolean outage) {
        assertThat(Outages.isOutage(new SerializationException("id 7", new RestClientException(code))))
                .isEqualTo(outage);
    }
}
