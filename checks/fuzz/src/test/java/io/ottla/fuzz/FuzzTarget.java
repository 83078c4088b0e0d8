package io.ottla.fuzz;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * A parser under the fuzzer. Besides what a target states, an input is a finding if it fills the heap, takes more than
 * {@link #maxCpuTime}, or allocates more than {@link #maxAllocatedBytes}. Inputs have at most 16 KiB.
 */
public interface FuzzTarget {
    /** Valid inputs, from which the fuzzer starts. */
    List<byte[]> seeds() throws Exception;

    /** Parses an input, and returns false if the parser has refused it in its stated way. Whatever is thrown is a finding. */
    boolean accepts(byte[] input) throws Exception;

    /** What one input may allocate on the heap in total. */
    default long maxAllocatedBytes() {
        return 32L << 20;
    }

    /** The heap of the fuzzer's process. */
    default int heapMib() {
        return 512;
    }

    /** What one input may take under the fuzzer. */
    default Duration maxCpuTime() {
        return Duration.ofSeconds(30);
    }

    /** An input of one byte that chooses among a target's cases, and the content. */
    static byte[] input(int choice, byte[] content) {
        return ByteBuffer.allocate(1 + content.length)
                .put((byte) choice)
                .put(content)
                .array();
    }

    /** The first byte of an input. */
    static int choice(byte[] input) {
        return input.length == 0 ? 0 : Byte.toUnsignedInt(input[0]);
    }

    /** A copy of what follows the first byte. */
    static byte[] content(byte[] input) {
        return Arrays.copyOfRange(input, Math.min(1, input.length), input.length);
    }
}
