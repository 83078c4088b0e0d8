package io.ottla.server.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class OutputTest {
    @Test
    void alignsTextLeftAndNumbersRight() {
        Table table =
                new Table("TOPIC", "PARTITIONS", "NOTE").row("orders", 3, "x").row("a-longer-name", 12, "-");

        assertThat(printed(table::print)).isEqualTo("""
                        TOPIC          PARTITIONS  NOTE
                        orders                  3  x
                        a-longer-name          12  -
                        """);
    }

    @Test
    void aLineAppearsAtOnceAndRecordsWaitForAFlush() {
        ByteArrayOutputStream seen = new ByteArrayOutputStream();
        PrintStream out = new StandardOutput(seen);

        out.println("broker 2 has 3 replicas");
        assertThat(seen.toString(StandardCharsets.UTF_8)).isEqualTo("broker 2 has 3 replicas\n");
        out.println(Path.of("orders"));
        assertThat(seen.toString(StandardCharsets.UTF_8)).endsWith("orders\n");
        out.println();
        out.writeBytes("a record\n".getBytes(StandardCharsets.UTF_8));
        assertThat(seen.toString(StandardCharsets.UTF_8)).endsWith("orders\n\n");
    }

    @Test
    void countsAndMeasuresAsPeopleDo() {
        assertThat(Words.count(1, "record")).isEqualTo("1 record");
        assertThat(Words.count(1234, "record")).isEqualTo("1,234 records");
        assertThat(Words.bytes(512)).isEqualTo("512 B");
        assertThat(Words.bytes(1536)).isEqualTo("1.5 KiB");
        assertThat(Words.bytes(Long.MAX_VALUE)).isEqualTo("8.0 EiB");
        assertThat(Words.commas(List.of())).isEqualTo("-");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskIsNamedAndAClosedPipeIsNoFailure() throws IOException {
        try (OutputStream full = Files.newOutputStream(Path.of("/dev/full"))) {
            PrintStream out = new StandardOutput(full);
            out.print("lost");
            assertThat(StandardOutput.failure(out))
                    .hasValueSatisfying(cause -> assertThat(cause).isNotEqualTo("a write failed"));
        }
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (OutputStream unread = Channels.newOutputStream(pipe.sink())) {
            PrintStream out = new StandardOutput(unread);
            out.print("unwanted");
            assertThat(out.checkError()).isTrue();
            assertThat(StandardOutput.failure(out)).isEmpty();
        }
    }

    private static String printed(Consumer<PrintStream> printing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, false, StandardCharsets.UTF_8);
        printing.accept(out);
        out.flush();
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void textCannotControlATerminalAndBytesPassUnchanged() {
        for (Function<OutputStream, PrintStream> stream : List.<Function<OutputStream, PrintStream>>of(
                StandardOutput::new, target -> new TextOutput(target, true))) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            PrintStream out = stream.apply(bytes);

            out.println("a\033[2K\tb");
            out.print(List.of("\033[2K"));
            out.printf("%s\n", "\033[2K");
            out.writeBytes("\033[2K".getBytes(StandardCharsets.UTF_8));
            out.flush();

            assertThat(bytes.toString(StandardCharsets.UTF_8))
                    .isEqualTo("a\\u001b[2K\tb\n[\\u001b[2K]\\u001b[2K\n\033[2K");
        }
    }
}
