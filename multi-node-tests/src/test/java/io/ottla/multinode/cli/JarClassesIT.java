package io.ottla.multinode.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;

/** The modules' own tests run on Maven's class path, so they cannot notice a library that the built jar lacks. */
class JarClassesIT {
    @Test
    void theJarHasEveryClassThatOurCodeNames() {
        String jar = Build.launcher().resolveSibling("server/target/ottla.jar").toString();
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output);

        int status = ToolProvider.findFirst("jdeps")
                .orElseThrow()
                .run(out, out, "--multi-release", "17", "-verbose:class", "-include", "io\\.ottla\\..*", jar);

        assertThat(status).as("%s", output).isZero();
        assertThat(output.toString().lines().filter(line -> line.contains("io.ottla.server.cli.Main ")))
                .isNotEmpty();
        assertThat(output.toString().lines().filter(line -> line.startsWith(" ") && line.endsWith("not found")))
                .isEmpty();
    }
}
