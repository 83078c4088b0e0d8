package io.ottla.budget.report;

import io.ottla.budget.starts.Starts;
import io.ottla.budget.starts.StartsCheck;
import io.ottla.budget.table.CostTable;
import io.ottla.budget.table.TestClass;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * What Maven and the counter of starts have reported about one class.
 *
 * @param run the Maven run: {@code test}, {@code system} or {@code faults}
 * @param name the class as the table names it
 * @param whole whether every test ran to its end, so that the figures are complete
 * @param failures each failed test, with the first line of its message and of each cause
 */
record ClassReport(String run, String name, double seconds, Starts.Count starts, boolean whole, List<String> failures) {
    private static final int LINE_CHARS_MAX = 3000;

    /** The reports of one run, which has its own folder below this one. */
    static List<ClassReport> readAll(Path reports, String run) throws IOException {
        List<ClassReport> all = new ArrayList<>();
        if (Files.isDirectory(reports.resolve(run))) {
            try (Stream<Path> files = Files.list(reports.resolve(run))) {
                for (Path file : files.filter(
                                one -> one.getFileName().toString().matches("TEST-.*\\.xml"))
                        .sorted()
                        .toList()) {
                    all.add(read(run, file));
                }
            }
        }
        return all;
    }

    private static ClassReport read(String run, Path file) throws IOException {
        String name = TestClass.nameOf(file.getFileName().toString().replaceAll("^TEST-|\\.xml$", ""));
        double seconds = 0;
        boolean whole = true;
        List<String> failures = new ArrayList<>();
        try (InputStream in = Files.newInputStream(file)) {
            XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(in);
            String test = "";
            while (xml.hasNext()) {
                switch (xml.next() == XMLStreamReader.START_ELEMENT ? xml.getLocalName() : "") {
                    case "testsuite" ->
                        seconds = Double.parseDouble(attribute(xml, "time").replace(",", ""));
                    case "testcase" -> test = attribute(xml, "name");
                    case "skipped" -> whole = false;
                    case "failure", "error" -> {
                        String trace = xml.getElementText();
                        // A class that only exceeds its row has complete figures.
                        whole &= trace.contains(CostTable.FILE);
                        failures.add(failure(name + " " + test, trace));
                    }
                    default -> {}
                }
            }
        } catch (XMLStreamException | NumberFormatException unreadable) {
            whole = false;
            failures.add(name + " has an incomplete report: " + file);
        }
        return new ClassReport(
                run, name, seconds, starts(file.resolveSibling(name + StartsCheck.REPORT)), whole, failures);
    }

    private static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }

    private static String failure(String test, String trace) {
        Stream<String> message = trace.strip().lines().takeWhile(line -> !line.startsWith("\tat "));
        Stream<String> causes = trace.lines().filter(line -> line.startsWith("Caused by: "));
        return Stream.concat(Stream.of(message.map(String::strip).collect(Collectors.joining(" "))), causes)
                .map(line -> "\n    " + line.substring(0, Math.min(line.length(), LINE_CHARS_MAX)))
                .collect(Collectors.joining("", test, ""));
    }

    private static Starts.Count starts(Path file) throws IOException {
        String[] counts = (Files.exists(file) ? Files.readString(file) : "0 0").split(" ");
        return new Starts.Count(Integer.parseInt(counts[0]), Integer.parseInt(counts[1]));
    }
}
