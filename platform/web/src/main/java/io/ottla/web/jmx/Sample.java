package io.ottla.web.jmx;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The attributes of every bean at one moment, by the bean's name. One thread fills it, and it does not change afterwards. */
final class Sample {
    private final Map<String, Map<String, Object>> beans = new HashMap<>();
    private final Map<String, Rates> rates = new HashMap<>();
    private final Map<String, Rates> earlierRates;
    private final double earlierSeconds;
    private final double atSeconds;

    private Sample(Map<String, Rates> earlierRates, double earlierSeconds, double atSeconds) {
        this.earlierRates = earlierRates;
        this.earlierSeconds = earlierSeconds;
        this.atSeconds = atSeconds;
    }

    /** The start of a node, when it has no bean and has counted nothing. */
    static Sample start() {
        return new Sample(Map.of(), 0, 0);
    }

    /** An empty sample whose rates continue those of this one. */
    Sample next(double secondsSinceStart) {
        return new Sample(rates, atSeconds, secondsSinceStart);
    }

    /** Adds a bean with these attributes. */
    Sample bean(String name, Map<String, Object> attributes) {
        beans.put(name, attributes);
        return this;
    }

    /** Adds a bean with the one attribute of Kafka's gauges. */
    Sample gauge(String name, Object value) {
        return bean(name, Map.of("Value", value));
    }

    /** Adds a bean with the attributes of Kafka's meters; {@code events} says what is counted. */
    Sample meter(String name, String events, long count) {
        Rates now = rates(name, count);
        return bean(
                name,
                Map.of(
                        "Count", count,
                        "MeanRate", now.mean(),
                        "OneMinuteRate", now.oneMinute(),
                        "FiveMinuteRate", now.fiveMinutes(),
                        "FifteenMinuteRate", now.fifteenMinutes(),
                        "EventType", events,
                        "RateUnit", TimeUnit.SECONDS));
    }

    /** The rates of a count, which continue those of the same name in the earlier sample. */
    Rates rates(String name, long count) {
        Rates now =
                earlierRates.getOrDefault(name, Rates.zeroAt(earlierSeconds)).next(count, atSeconds);
        rates.put(name, now);
        return now;
    }

    Set<String> names() {
        return beans.keySet();
    }

    /** Empty for a bean that is not in this sample. */
    Map<String, Object> attributes(String name) {
        return beans.getOrDefault(name, Map.of());
    }
}
