package io.ottla.server.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.server.cli.CapturedCli;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypingErrorsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "topic lsit | 'lsit' is not a command of ottla topic; did you mean list?",
                "topics list | did you mean topic?",
                "tial t | did you mean tail?",
                "consume orders | did you mean tail?",
                "group ls | did you mean list?",
                "ls | did you mean topic list?",
                "cluster desc | did you mean describe?",
                "quota xyzzy | the commands are delete, list, set",
                "topic list --boostrap-server x | did you mean --bootstrap-server?",
                "topic create t --config retention.ms=1GiB | retention.ms takes a time",
                "topic alter t --config segment.bytes=7d | segment.bytes takes a size",
                "partition move t | give either the exact replicas",
                "partition move t --replicas 1,1 | name a node twice",
                "partition move t --nodes 1 --throttle fast | --throttle takes a size",
                "partition elect --partition 0 | needs a topic",
                "setting list --loggers | --loggers needs --node",
                "transaction abort id --topic t | give either a transactional id",
                "acl add --user a --topic t --consumer --host example.org | is not an IP address",
                "acl add --user a --topic t --consumer --host 10.0.0.256 | is not an IP address"
            })
    void namesTheRemedy(String line, String message) {
        assertThat(CapturedCli.expect(2, line)).contains(message);
    }

    @Test
    void proposesOnlyANearName() {
        List<String> names = List.of("shop.orders", "shop.offers", "a");
        assertThat(Proposals.nearest(names, "shop.order")).contains("shop.orders");
        assertThat(Proposals.nearest(names, "SHOP.ORDERS")).contains("shop.orders");
        assertThat(Proposals.nearest(names, "payments")).isEmpty();
        assertThat(Proposals.nearest(names, "t")).isEmpty();
    }
}
