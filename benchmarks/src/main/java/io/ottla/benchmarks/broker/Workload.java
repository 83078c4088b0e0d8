package io.ottla.benchmarks.broker;

import java.util.Random;

/** What the clients do during a sample. */
record Workload(String name, Kind kind, int recordBytes, int partitions, String acks, String compression) {

    enum Kind {
        PRODUCE,
        FETCH,
        END_TO_END
    }

    static Workload named(String name) {
        if (name.startsWith("bytes-")) {
            return new Workload(
                    name, Kind.PRODUCE, Integer.parseInt(name.substring("bytes-".length())), 1, "1", "none");
        }
        return switch (name) {
            case "produce-1KiB" -> new Workload(name, Kind.PRODUCE, 1024, 1, "1", "none");
            case "produce-100B" -> new Workload(name, Kind.PRODUCE, 100, 6, "all", "none");
            case "produce-lz4" -> new Workload(name, Kind.PRODUCE, 1024, 1, "1", "lz4");
            case "produce-zstd" -> new Workload(name, Kind.PRODUCE, 1024, 1, "1", "zstd");
            case "replicate-1KiB" -> new Workload(name, Kind.PRODUCE, 1024, 6, "all", "none");
            case "1-partition" -> new Workload(name, Kind.PRODUCE, 1024, 1, "all", "none");
            case "12-partitions" -> new Workload(name, Kind.PRODUCE, 1024, 12, "all", "none");
            case "fetch" -> new Workload(name, Kind.FETCH, 1024, 1, "1", "none");
            case "end-to-end" -> new Workload(name, Kind.END_TO_END, 1024, 1, "all", "none");
            default -> throw new IllegalArgumentException("unknown workload " + name);
        };
    }

    /** The values that are sent in turn. Compressed ones are 1,000 texts of capital letters, so that no batch repeats a value. */
    byte[][] values() {
        Random random = new Random(1);
        byte[][] values = new byte[compression.equals("none") ? 1 : 1_000][recordBytes];
        for (byte[] value : values) {
            for (int i = 0; i < value.length; i++) {
                value[i] = (byte) ('A' + random.nextInt(26));
            }
        }
        return values;
    }
}
