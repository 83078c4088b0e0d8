package io.ottla.streams.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.rocksdb.EnvOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites the values of a database in a richer format, without its changelog.
 *
 * <p>The new values go to table files beside the database. Recording the new layout commits the upgrade; then the files
 * are ingested. After a crash before the commit they are discarded, and after a later one they are ingested again.
 */
record FormatUpgrade(Path folder, StoreLayout layout, RocksDB db, Options options) {
    private static final Logger LOG = LoggerFactory.getLogger(FormatUpgrade.class);
    private static final String PREFIX = "upgrade-";
    private static final long FILE_BYTES = 64L << 20;

    /** Call before the first write. Afterwards the folder holds and records the layout. */
    void from(ValueFormat found) throws IOException, RocksDBException {
        List<Path> committed = filesStartingWith(prefixFor(found));
        if (!committed.isEmpty()) {
            ingest(committed);
        }
        deleteFiles();
        if (found != layout.format()) {
            LOG.info(
                    "Upgrading the values in {} from {} to {}", folder, found.description, layout.format().description);
            writeFiles(found);
        }
        layout.recordIn(folder);
        List<Path> written = filesStartingWith(prefixFor(layout.format()));
        if (!written.isEmpty()) {
            ingest(written);
            deleteFiles();
        }
    }

    private static String prefixFor(ValueFormat format) {
        return PREFIX + format + "-";
    }

    void writeFiles(ValueFormat found) throws IOException, RocksDBException {
        try (RocksIterator entries = db.newIterator();
                EnvOptions environment = new EnvOptions()) {
            entries.seekToFirst();
            for (int number = 0; entries.isValid(); number++) {
                try (SstFileWriter out = new SstFileWriter(environment, options)) {
                    out.open(folder.resolve(prefixFor(layout.format()) + number).toString());
                    for (; entries.isValid() && out.fileSize() < FILE_BYTES; entries.next()) {
                        byte[] key = entries.key();
                        out.put(
                                key,
                                layout.isEntry(key)
                                        ? found.convert(entries.value(), layout.format())
                                        : entries.value());
                    }
                    out.finish();
                }
            }
            entries.status();
        }
        Utils.flushDir(folder);
    }

    private void ingest(List<Path> files) throws IOException, RocksDBException {
        try (IngestExternalFileOptions how = new IngestExternalFileOptions()) {
            db.ingestExternalFile(files.stream().map(Path::toString).toList(), how.setMoveFiles(true));
        }
        // Ingested files must be gone for good before anything newer is written.
        Utils.flushDir(folder);
    }

    private void deleteFiles() throws IOException {
        for (Path file : filesStartingWith(PREFIX)) {
            Files.delete(file);
            Utils.flushDir(folder);
        }
    }

    private List<Path> filesStartingWith(String prefix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .toList();
        }
    }
}
