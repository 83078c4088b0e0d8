package io.ottla.console.api;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.admin.group.LetterChoice;
import io.ottla.admin.group.Redrive;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;

/** Redrives or dismisses a queue's dead letters in two steps. The second names the time of the plan's newest letter, and so takes no later one. */
record Redrives(Backend backend) {
    private static final Duration LIMIT = Backend.TIMEOUT.dividedBy(2);
    private static final String[] CHOICE = {"group", "action", "job", "key", "reason", "until"};

    List<Endpoint> all() {
        return List.of(
                backend.getRecords("/group/redrive-plan", "List a queue's open dead letters", call -> run(call, false))
                        .asking(CHOICE)
                        .answering("ConsoleRedrive")
                        .needs(Parameters.onGroup(AclOperation.READ)),
                Endpoint.post(
                                "/group/redrive",
                                "Redrive or dismiss a queue's dead letters",
                                backend.withRecordBody((call, _) -> run(call, true)))
                        .asking(CHOICE)
                        .answering("ConsoleRedrive")
                        .needs(Parameters.onGroup(AclOperation.READ)));
    }

    private Redrive.Report run(Call call, boolean execute) {
        var order = new Redrive.Order(
                Parameters.group(call),
                choice(call),
                Parameters.choice(call, "action", "redrive", "dismiss").equals("dismiss"),
                execute,
                Duration.ZERO,
                Optional.of(LIMIT));
        return backend.withAdmin(
                call,
                admin -> Redrive.run(backend.node().clients().as(call.caller()), backend.clientId(), admin, order));
    }

    private static LetterChoice choice(Call call) {
        Function<String, Optional<String>> given = name -> call.query(name).filter(text -> !text.isEmpty());
        try {
            return new LetterChoice(
                    given.apply("job")
                            .map(jobs -> Set.copyOf(List.of(jobs.strip().split("[\\s,]+", -1))))
                            .orElse(Set.of()),
                    given.apply("key"),
                    given.apply("reason"),
                    Optional.empty(),
                    call.queryNumber("until").map(Instant::ofEpochMilli));
        } catch (InvalidChoiceException wrong) {
            throw HttpError.of(400, String.valueOf(wrong.getMessage()));
        }
    }
}
