package io.ottla.server.cli;

import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A file with some items of each kind but links, as one seed gives them. The files of any two seeds can follow each other. */
record GeneratedFiles(Random random, int round) {
    String text() {
        return section(
                        "settings",
                        1,
                        _ -> some(
                                "  ",
                                "log.retention.ms: " + one("9d", "1234567"),
                                "log.cleaner.min.cleanable.ratio: 0.40"))
                + section(
                        "users",
                        3,
                        n -> "  " + List.of("ann", "007", "größe x").get(n) + ":\n    password: ${file:secret}\n")
                + section("acls", 6, _ -> acl())
                + section(
                        "quotas",
                        4,
                        n -> "  - "
                                + List.of(
                                                "user: ann",
                                                "user: <default>",
                                                "user: 'a,b=c'\n    client-id: <default>",
                                                "client-id: no")
                                        .get(n)
                                + "\n"
                                + some(
                                        "    ",
                                        "producer_byte_rate: " + one("1MiB", "1000001"),
                                        "request_percentage: " + one("12.50", "100")))
                + section("registry", 1, _ -> "  compatibility: " + one("FORWARD", "full", "BACKWARD") + "\n")
                + subjects()
                + section("topics", 6, this::topic)
                + section(
                        "groups",
                        3,
                        n -> "  " + List.of("workers", "a b/c", "1.10").get(n) + ":\n    settings:\n"
                                + some(
                                        "      ",
                                        "share.record.lock.duration.ms: " + one("20s", "45000"),
                                        "share.auto.offset.reset: latest"))
                + section(
                        "connectors",
                        2,
                        n -> "  sink " + n + ":\n    settings:\n      connector.class: " + IdleSink.class.getName()
                                + "\n      topics: t0\n"
                                + some(
                                        "      ",
                                        "pin: ${file:secret}",
                                        "size: " + one("007", "2"),
                                        "note: " + one("no", "1.10", "${topic}", "''")));
    }

    private String acl() {
        return "  - user: " + one("ann", "[ann, bob]", "Group:ops", "'*'", "CN=a, O=b") + "\n    "
                + one(
                        "topic: t0",
                        "topic: [t1, 'subject:s']",
                        "topic: t\n    prefixed: true",
                        "group: '*'",
                        "cluster: true",
                        "transactional-id: x")
                + "\n    operation: " + one("read", "[describe, AlterConfigs]", "all") + "\n"
                + some(
                        "    ",
                        "role: " + one("consumer", "[producer, consumer]"),
                        "host: " + one("10.0.0.1", "'::1'"),
                        "deny: true");
    }

    private String topic(int number) {
        return "  t" + number + ":\n    partitions: " + (1 + round / 2 + number % 2) + "\n    settings:\n"
                + some(
                        "      ",
                        "retention.ms: " + one("7d", "-1", "90min"),
                        "cleanup.policy: " + one("compact", "delete, compact"),
                        "max.message.bytes: " + one("2MiB", "0100000"),
                        "min.cleanable.dirty.ratio: 0.50",
                        "preallocate: FALSE");
    }

    /** The subject that refers to the other one sorts before it. */
    private String subjects() {
        String record = "'{\"type\": \"record\", \"name\": \"%s\", \"fields\": [%s]}'";
        String optional = "{\"name\": \"a\", \"type\": \"int\", \"default\": 0}";
        return """
                subjects:
                  z%1$d:
                    versions:
                      - schema: %2$s
                      - schema: %3$s
                  a%1$d:
                    schema: %4$s
                    references: {Money: z%1$d}
                %5$s  :.team:p%1$d:
                    type: protobuf
                    schema: |
                      syntax = "proto3";
                      message P { string a = 1; }
                  j%1$d:
                    versions:
                      - {type: json, schema: '{"type": "string"}', metadata: '{"properties": {"owner": "ann"}}'}
                      - {type: json, schema: '{"type": "number"}', compatibility: none}
                """.formatted(
                round,
                record.formatted("Money", ""),
                record.formatted("Money", optional),
                record.formatted("Order", "{\"name\": \"m\", \"type\": \"Money\"}"),
                one("", "    compatibility: FULL_TRANSITIVE\n", "    compatibility: NONE\n    normalize: true\n"));
    }

    private String section(String name, int most, IntFunction<String> entry) {
        return name + ":\n"
                + IntStream.range(0, most)
                        .filter(_ -> random.nextInt(3) > 0)
                        .mapToObj(entry)
                        .collect(Collectors.joining());
    }

    private String some(String indent, String... lines) {
        return Stream.of(lines)
                .filter(_ -> random.nextBoolean())
                .map(line -> indent + line + "\n")
                .collect(Collectors.joining());
    }

    private String one(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
