package io.ottla.budget.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.budget.table.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code .ci/select} takes from git. A stand-in for the Java program prints its slice and the changed files. */
class SelectScriptTest {
    /** Three commits: one of last week, and two of one day. */
    private static final String HISTORY = """
            commit() { touch $1; git add -A; GIT_COMMITTER_DATE=$2 git -c user.name=a -c user.email=a@example.org commit -qm $1; }
            git init -q 2>/dev/null
            commit old 2027-01-01T12:00:00Z; commit morning 2027-01-08T08:00:00Z; commit evening 2027-01-08T20:00:00Z
            """;

    @TempDir
    private Path dir;

    @BeforeEach
    void checkOut() throws IOException {
        Path scripts = Files.createDirectory(dir.resolve(".ci"));
        Files.copy(Checkout.ROOT.resolve(".ci/select"), scripts.resolve("select"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(scripts.resolve("java"), "#!/usr/bin/env bash\necho slice $3 changed $(cat)\n");
        Files.setPosixFilePermissions(scripts.resolve("java"), PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void takesTheNumberOfCommitsAndTheChangesOfTheLastDay() throws Exception {
        assertThat(withHistory(".ci/select")).isEqualTo("slice 3 changed evening morning\n");
        assertThat(run("SLICE=9 CI_BASE=HEAD~ .ci/select")).isEqualTo("slice 9 changed evening\n");
        assertThat(run("CI_BASE=nothing .ci/select")).contains("changes since nothing are not known", "slice 3");
    }

    @Test
    void keepsRotatingInAShallowCloneAndSaysHow() throws Exception {
        assertThat(withHistory("git clone -q --depth 1 \"file://$PWD\" shallow; shallow/.ci/select"))
                .contains("the hour chose the slice", "changes are not known")
                .containsPattern("slice [0-9]{6,} changed\n");
    }

    @Test
    void keepsRotatingWithoutGitAndSaysHow() throws Exception {
        assertThat(run(".ci/select"))
                .contains("the hour chose the slice", "changes are not known")
                .containsPattern("slice [0-9]{6,} changed\n");
    }

    @Test
    void refusesASliceThatIsNoNumber() throws Exception {
        assertThat(run("SLICE=next .ci/select; echo $?")).isEqualTo("SLICE is 'next'; use a number\n2\n");
    }

    private String withHistory(String script) throws Exception {
        assumeTrue(!run("command -v git").isEmpty(), "git is not installed");
        return run(HISTORY + script);
    }

    private String run(String script) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("bash", "-c", script).directory(dir.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
