package io.ottla.web.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.ottla.web.metrics.BrokerStats;
import io.ottla.web.metrics.FixedStats;
import io.ottla.web.metrics.Scrapes;
import io.ottla.web.metrics.SeriesLimits;
import java.lang.reflect.Proxy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.management.Attribute;
import javax.management.AttributeNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class BrokerBeansTest {
    private static final String MESSAGES = "kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec";

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private FixedStats figures = FixedStats.ofActiveController(2);
    private int samples;
    private long seconds = 10;

    private final BrokerStats stats = (BrokerStats) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {BrokerStats.class}, (proxy, method, arguments) -> {
                samples += method.getName().equals("traffic") ? 1 : 0;
                return method.invoke(figures, arguments);
            });

    @Test
    void everyNumberOfKafkaInAScrapeIsAnAttribute() throws JMException {
        open("c", Scrapes.WIDE_LIMITS);
        Map<String, Double> scraped = Scrapes.lines(figures, Scrapes.WIDE_LIMITS).stream()
                .filter(line -> line.matches("kafka_(server|network|controller|log|cluster|coordinator)_.*"))
                .filter(line -> !line.matches("\\w+(_sum|current_state)[{ ].*"))
                .collect(Collectors.toMap(
                        line -> line.split(" ", -1)[0].replace("raftmetrics", "raft_metrics"),
                        line -> Double.valueOf(line.split(" ", -1)[1])));

        assertThat(scraped).hasSizeGreaterThan(70);
        assertThat(asSeries()).containsAllEntriesOf(scraped);
    }

    @Test
    void namesHaveTheSpellingAndOrderOfKafka() throws JMException {
        open("c", Scrapes.WIDE_LIMITS);

        assertThat(names("kafka.*:*"))
                .contains(
                        MESSAGES + ",topic=t0",
                        "kafka.server:type=ReplicaFetcherManager,name=MaxLag,clientId=Replica",
                        "kafka.server:type=socket-server-metrics,listener=SSL,networkProcessor=0",
                        "kafka.network:type=RequestMetrics,name=ErrorsPerSec,request=Produce,error=NONE",
                        "kafka.controller:type=KafkaController,name=ActiveControllerCount",
                        "kafka.log:type=Log,name=Size,topic=t1,partition=7");
        assertThat(read("kafka.server:type=raft-metrics", "current-state")).isEqualTo("follower");
        assertThat(read("kafka.server:type=KafkaServer,name=ClusterId", "Value"))
                .isEqualTo("c");
    }

    @Test
    void samplesOnlyForReadersAndOnceASecond() throws JMException {
        open("c", Scrapes.WIDE_LIMITS);
        asSeries();
        assertThat(samples).isEqualTo(1);

        seconds += 100;
        server.queryMBeans(null, null);
        assertThat(samples).isEqualTo(1);

        asSeries();
        assertThat(samples).isEqualTo(2);
    }

    @Test
    void beansComeAndGoWithTopicsWithinTheLimit() throws JMException {
        open("c", new SeriesLimits(3, 1, 0));

        figures = FixedStats.ofActiveController(9);
        seconds++;
        read(MESSAGES, "Count");
        assertThat(names(MESSAGES + ",topic=*"))
                .containsOnly(MESSAGES + ",topic=t0", MESSAGES + ",topic=t1", MESSAGES + ",topic=t2");
        assertThat(names("kafka.*:partition=7,*")).hasSize(10).allMatch(name -> name.contains("topic=t0"));

        figures = FixedStats.ofActiveController(0);
        seconds++;
        read(MESSAGES, "Count");
        assertThat(names("kafka.*:topic=*,*")).isEmpty();
    }

    @Test
    void aSecondNodeHasItsOwnNamesAndEachRemovesOnlyItsOwn() throws JMException {
        BrokerBeans first = open("c", Scrapes.WIDE_LIMITS);
        Set<String> ofFirst = names("kafka.*:*");
        BrokerBeans second = open("d", Scrapes.WIDE_LIMITS);
        assertThat(names("kafka.*:cluster=d,node=4,*")).hasSameSizeAs(ofFirst);

        second.close();
        assertThat(names("kafka.*:*")).isEqualTo(ofFirst);

        first.close();
        first.refresh();
        assertThat(names("kafka.*:*")).isEmpty();
    }

    @Test
    void ratesFallWhenTheCountStands() throws JMException {
        open("c", Scrapes.WIDE_LIMITS);
        double before = (double) read(MESSAGES, "OneMinuteRate");

        seconds += 60;

        assertThat(before).isPositive();
        assertThat((double) read(MESSAGES, "OneMinuteRate")).isCloseTo(before / Math.E, within(1e-9));
        assertThat(read(MESSAGES, "MeanRate")).isEqualTo(101.0 / 70);
    }

    @Test
    void ratesDoNotDependOnHowOftenTheyAreRead() {
        Rates often = Rates.zeroAt(0);
        for (int second = 1; second <= 300; second++) {
            often = often.next(50L * second, second);
        }
        Rates once = Rates.zeroAt(0).next(50 * 300, 300);

        assertThat(often.oneMinute()).isCloseTo(once.oneMinute(), within(1e-6)).isBetween(49.0, 50.0);
        assertThat(often.fiveMinutes()).isCloseTo(50 * (1 - 1 / Math.E), within(1e-6));
        assertThat(once.next(0, 301).oneMinute()).isBetween(48.0, 50.0);
    }

    @Test
    void nothingCanBeSet() {
        open("c", Scrapes.WIDE_LIMITS);

        assertThatThrownBy(() -> server.setAttribute(new ObjectName(MESSAGES), new Attribute("Count", 1L)))
                .isInstanceOf(AttributeNotFoundException.class);
        assertThatThrownBy(() -> read(MESSAGES, "Value")).isInstanceOf(AttributeNotFoundException.class);
    }

    private BrokerBeans open(String clusterId, SeriesLimits limits) {
        BrokerBeans beans = BrokerBeans.open(server, clusterId, stats, limits, () -> TimeUnit.SECONDS.toNanos(seconds));
        beans.refresh();
        return beans;
    }

    private Object read(String bean, String attribute) throws JMException {
        return server.getAttribute(new ObjectName(bean), attribute);
    }

    private Set<String> names(String pattern) throws JMException {
        return server.queryNames(new ObjectName(pattern), null).stream()
                .map(ObjectName::toString)
                .collect(Collectors.toSet());
    }

    /** Every number under the name that exporters derive from its bean and attribute. */
    private Map<String, Double> asSeries() throws JMException {
        Map<String, Double> series = new HashMap<>();
        for (ObjectName bean : server.queryNames(new ObjectName("kafka.*:*"), null)) {
            for (MBeanAttributeInfo attribute : server.getMBeanInfo(bean).getAttributes()) {
                if (server.getAttribute(bean, attribute.getName()) instanceof Number number) {
                    series.put(seriesName(bean, attribute.getName()), number.doubleValue());
                }
            }
        }
        return series;
    }

    private static String seriesName(ObjectName bean, String attribute) {
        Map<String, String> labels = new TreeMap<>(
                Comparator.comparing((String key) -> key.equals("quantile")).thenComparing(key -> key));
        bean.getKeyPropertyList()
                .forEach((key, value) -> labels.put(key.toLowerCase(Locale.ROOT), value.replace("\"", "")));
        labels.remove("networkprocessor");
        String name = bean.getDomain() + "_" + labels.remove("type")
                + (labels.containsKey("name") ? "_" + labels.remove("name") : "");
        if (attribute.endsWith("thPercentile")) {
            labels.put("quantile", Double.valueOf("0." + attribute.replace("thPercentile", "")) + "");
        } else if (!attribute.equals("Value")) {
            name = (name + "_" + attribute).replace("PerSec_Count", "_total");
        }
        String pairs = labels.entrySet().stream()
                .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
                .collect(Collectors.joining(","));
        return name.toLowerCase(Locale.ROOT).replaceAll("[.-]", "_") + (pairs.isEmpty() ? "" : "{" + pairs + "}");
    }
}
