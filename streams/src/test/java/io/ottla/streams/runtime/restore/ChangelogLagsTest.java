package io.ottla.streams.runtime.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.Test;

class ChangelogLagsTest {
    private long nowMs;
    private OptionalLong answer = OptionalLong.empty();

    @Test
    void onlyAnUnknownLagIsReusedForASecond() {
        Time clock = (Time) Proxy.newProxyInstance(
                Time.class.getClassLoader(), new Class<?>[] {Time.class}, (proxy, method, arguments) -> nowMs);
        ChangelogLags lags = new ChangelogLags(clock, partition -> answer);
        TopicPartition changelog = new TopicPartition("changelog", 0);
        assertThat(lags.of(changelog)).isEmpty();
        answer = OptionalLong.of(5);
        nowMs = 999;
        assertThat(lags.of(changelog)).isEmpty();
        nowMs++;
        assertThat(lags.of(changelog)).hasValue(5);
        answer = OptionalLong.of(0);
        assertThat(lags.of(changelog)).hasValue(0);
    }
}
