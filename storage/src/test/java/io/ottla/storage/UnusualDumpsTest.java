package io.ottla.storage;

import static io.ottla.storage.CompactionRig.batchOf;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.dump.LogDump;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** A dump of what is no text, or not intact. */
class UnusualDumpsTest extends LogFixture {
    private static final Path LOG = file(0, SegmentFiles.LOG);

    @Test
    void printsNullsHeadersAndBytesThatAreNoText() throws IOException {
        configure(config -> config.timestampType(TimestampType.LOG_APPEND_TIME));
        Header[] headers = {new RecordHeader("tab", new byte[] {9}), new RecordHeader("none", null)};
        append(log, batchOf(new SimpleRecord(NOW, null, new byte[] {(byte) 0xff, 1}, headers)));

        assertThat(dump(LOG))
                .contains(" logAppendTime " + NOW)
                .endsWith(" key null value 0xff01 headers tab=0x09, none=null\n");
    }

    @Test
    void printsNoRecordsOfADamagedBatch() throws IOException {
        append(log, batch("a"));
        damage(LOG, bytes -> bytes.putShort(21, (short) 7));

        assertThat(dump(LOG)).endsWith("compression unknown(7) crc WRONG\n");
    }

    @Test
    void saysThatASnapshotIsDamaged() throws IOException {
        writeFile(file(0, SegmentFiles.SNAPSHOT), ByteBuffer.allocate(3));

        assertThat(dump(file(0, SegmentFiles.SNAPSHOT))).isEqualTo("damaged snapshot\n");
    }

    @Test
    void printsNoRecordsUnlessAsked() throws IOException {
        append(log, batch("secret"));
        StringBuilder out = new StringBuilder();

        new LogDump(disk, false).dump(LOG, out);

        assertThat(out.toString()).endsWith("crc ok\n").doesNotContain("secret");
    }

    private String dump(Path file) throws IOException {
        StringBuilder out = new StringBuilder();
        new LogDump(disk, true).dump(file, out);
        return out.toString();
    }
}
