package io.ottla.multinode.connect;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Takes connectors through their cases on one runtime, all at once. Each step waits for the one before it, and nothing is
 * committed by the clock, so what is doubled does not depend on the machine's speed.
 *
 * @param needsOperator whether the runtime leaves failed connectors and tasks to its operator
 */
record TwinRound(
        ConnectClient api, boolean needsOperator, Runnable kill, Admin admin, Map<ScriptedConnector, TwinCase> cases) {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    void run() {
        List<ScriptedConnector> all = List.copyOf(cases.keySet());
        List<ScriptedConnector> killed = all.stream()
                .filter(one -> caseOf(one).action() == TwinCase.Action.KILL)
                .toList();
        List<ScriptedConnector> others =
                all.stream().filter(one -> !killed.contains(one)).toList();
        for (ScriptedConnector one : all) {
            one.feed(caseOf(one).records());
            api.create(one.name(), config(one, 1));
        }
        awaitEach(all, "its first records", ScriptedConnector::hasAcceptedAll);
        others.forEach(this::act);
        awaitEach(others, "the effect of its action", this::hasReacted);
        finish(others);
        if (!killed.isEmpty()) {
            kill.run();
            killed.forEach(one -> one.set(caseOf(one).fault()));
            finish(killed);
        }
    }

    private void act(ScriptedConnector one) {
        TwinCase script = caseOf(one);
        one.set(script.fault());
        if (script.method().equals("poll")) {
            await().atMost(LIMIT).until(() -> !one.has(script.fault()));
        }
        switch (script.action()) {
            case PAUSE -> call("PUT", one, "/pause");
            case RESTART -> call("POST", one, "/restart?includeTasks=true");
            case RESIZE -> api.create(one.name(), config(one, 2));
            case SPLIT -> one.set("split");
            case KILL -> throw new IllegalArgumentException("a kill concerns the whole worker");
        }
    }

    private boolean hasReacted(ScriptedConnector one) {
        return switch (caseOf(one).action()) {
            case PAUSE -> api.task(one.name()).path("state").asText().equals("PAUSED");
            case RESTART, KILL -> one.lines("started").size() > 1;
            case RESIZE, SPLIT ->
                one.lines("started").contains("1 null")
                        && one.lines("started").stream()
                                        .filter("0 null"::equals)
                                        .count()
                                > 1;
        };
    }

    private void finish(List<ScriptedConnector> connectors) {
        for (ScriptedConnector one : connectors) {
            if (caseOf(one).action() == TwinCase.Action.PAUSE) {
                call("PUT", one, "/resume");
            }
            one.set("commit");
            one.feed(caseOf(one).records());
        }
        awaitEach(connectors, "its last records", ScriptedConnector::hasAcceptedAll);
        awaitEach(connectors, "its last commit", one -> caseOf(one).plugin().isSource() || one.hasCommittedAll(admin));
        if (!needsOperator) {
            connectors.forEach(one -> api.awaitHealthy(one.name()));
        }
        connectors.forEach(one -> call("DELETE", one, ""));
    }

    private void awaitEach(
            List<ScriptedConnector> connectors, String what, Function<ScriptedConnector, Boolean> isDone) {
        List<ScriptedConnector> open = new ArrayList<>(connectors);
        try {
            await().atMost(LIMIT).pollInterval(Duration.ofMillis(300)).until(() -> {
                open.removeIf(isDone::apply);
                open.forEach(this::restartIfFailed);
                return open.isEmpty();
            });
        } catch (ConditionTimeoutException e) {
            ScriptedConnector one = open.get(0);
            throw new AssertionError(
                    one.name() + " waits for " + what + ": " + caseOf(one) + " " + api.status(one.name()), e);
        }
    }

    private void restartIfFailed(ScriptedConnector one) {
        if (needsOperator && api.status(one.name()).findValuesAsText("state").contains("FAILED")) {
            call("POST", one, "/restart?includeTasks=true&onlyFailed=true");
        }
    }

    /** Kafka's worker refuses requests during a rebalance. */
    private void call(String method, ScriptedConnector one, String path) {
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> api.call(method, "/connectors/" + one.name() + path, Map.of()),
                        answer -> answer.status() / 100 == 2 || (method.equals("DELETE") && answer.status() == 404));
    }

    private Map<String, String> config(ScriptedConnector one, int tasks) {
        Map<String, String> config = one.config("tasks.max=" + tasks);
        if (caseOf(one).action() == TwinCase.Action.SPLIT) {
            config.putAll(Map.of("tasks.max", "2", "await.split", "true"));
        }
        if (caseOf(one).plugin() == TwinCase.Plugin.SHARING_SOURCE) {
            config.put("share", "true");
        }
        if (caseOf(one).plugin() == TwinCase.Plugin.BUFFERING_SINK) {
            config.put("buffer", "true");
        }
        if (!caseOf(one).plugin().isSource()) {
            config.put("consumer.override.heartbeat.interval.ms", "500");
        }
        // Kafka's successor waits for the session of a killed consumer.
        if (!caseOf(one).plugin().isSource() && caseOf(one).action() == TwinCase.Action.KILL) {
            config.put("consumer.override.session.timeout.ms", "10000");
        }
        return config;
    }

    private TwinCase caseOf(ScriptedConnector one) {
        return cases.get(one);
    }
}
