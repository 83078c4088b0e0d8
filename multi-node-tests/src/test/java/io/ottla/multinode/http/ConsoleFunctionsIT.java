package io.ottla.multinode.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Clients;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the tests of the console's JavaScript that need neither a browser nor a node. */
@Tag("system")
@Tag("part:http")
class ConsoleFunctionsIT {
    @Test
    void formatsAndParsesAsTheScriptExpects() {
        ClientProcess.Result result =
                Clients.javaScript("console/functions.test.mjs").run();

        assertThat(result.exitCode()).as(result.story()).isZero();
        assertThat(result.out()).containsPattern("pass [1-9]").contains("fail 0");
    }
}
