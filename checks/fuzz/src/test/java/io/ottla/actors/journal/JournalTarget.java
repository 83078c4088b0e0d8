package io.ottla.actors.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.journal.state.DiskWrite;
import io.ottla.actors.journal.state.Entry;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.Payload;
import io.ottla.actors.journal.state.Snapshot;
import io.ottla.actors.journal.state.StateRange;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A voter's folder in which one file is replaced. The first byte chooses the file. Below 128 it also corrects the checksums,
 * so that the fuzzer gets past them.
 *
 * <p>Findings: an exception other than {@link JournalDamagedException} and {@link NewerJournalException}; a folder that
 * opens once and is refused or has other entries the next time.
 */
public final class JournalTarget implements FuzzTarget {
    private static final UUID ID = new UUID(1, 2);
    private static final List<VoterAt> VOTERS = List.of(new VoterAt(1, ID, new NodeAddress("node", 9093)));
    private static final List<Payload> PAYLOADS = List.of(
            new Payload.EpochStarted(),
            new Payload.VotersChanged(VOTERS),
            new Payload.StreamPosition("metadata", 4, 2),
            new Payload.Events("metadata", 5, List.of(new byte[] {1, 2}, new byte[0])),
            new Payload.EventsDeleted("metadata", 5),
            new Payload.StateSaved("metadata", 6, 1_000, new byte[] {3}),
            new Payload.StatesDeleted("metadata", new StateRange(0, 5, 0, 999)));

    private final Path folder = Files.createTempDirectory("ottla-fuzz");
    private final Map<Path, byte[]> intact = new TreeMap<>();

    /** Writes a folder with a snapshot and with entries of every kind. */
    public JournalTarget() throws IOException {
        KnownVoters voters = new KnownVoters(1, 2, VOTERS);
        List<Entry> entries = IntStream.range(0, PAYLOADS.size())
                .mapToObj(index -> new Entry(4 + index, 1, PAYLOADS.get(index)))
                .toList();
        QuorumFolder.format(folder, voters, ID);
        try (VoterStore store = VoterStore.open(folder)) {
            store.write(new DiskWrite.Restart(new Snapshot(3, 1, voters, PAYLOADS), entries.subList(0, 3), 3));
            store.write(new DiskWrite.AppendEntries(entries.subList(3, entries.size()), 6));
        }
        folder.toFile().deleteOnExit();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                intact.put(file, Files.readAllBytes(file));
                file.toFile().deleteOnExit();
            }
        }
    }

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        intact.values().forEach(content -> seeds.add(FuzzTarget.input(seeds.size(), content)));
        // The log of the first version: kind, index, epoch, sequence number, a name and one event.
        ByteBuffer old = ByteBuffer.allocate(46)
                .putInt(38)
                .putInt(0)
                .put((byte) 1)
                .put((byte) 1)
                .putLong(1)
                .putLong(1)
                .putLong(1);
        seeds.add(FuzzTarget.input(
                0, old.putShort((short) 1).put((byte) 'm').putInt(1).putInt(1).array()));
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        int choice = FuzzTarget.choice(input);
        Path replaced = List.copyOf(intact.keySet()).get(choice % intact.size());
        byte[] content = FuzzTarget.content(input);
        if (choice < 128) {
            correctChecksums(ByteBuffer.wrap(content));
        }
        for (Map.Entry<Path, byte[]> file : intact.entrySet()) {
            write(file.getKey(), file.getKey().equals(replaced) ? content : file.getValue());
        }
        int entries;
        try {
            QuorumFolder.requireKnownVersion(folder);
            QuorumFolder.read(folder);
            entries = countEntries();
        } catch (JournalDamagedException | NewerJournalException refused) {
            return false;
        }
        assertThat(countEntries()).isEqualTo(entries);
        return true;
    }

    /** Replacing a file by truncation makes some file systems flush it. */
    private static void write(Path file, byte[] content) throws IOException {
        Files.deleteIfExists(file);
        Files.write(file, content);
    }

    private int countEntries() {
        try (VoterStore store = VoterStore.open(folder)) {
            return store.stored().entries().size();
        }
    }

    private static void correctChecksums(ByteBuffer file) {
        while (file.remaining() > Frame.HEADER_BYTES) {
            int length = file.getInt();
            if (length <= 0 || length > file.remaining() - Integer.BYTES) {
                return;
            }
            CRC32C checksum = new CRC32C();
            checksum.update(file.slice(file.position() + Integer.BYTES, length));
            file.putInt((int) checksum.getValue()).position(file.position() + length);
        }
    }
}
