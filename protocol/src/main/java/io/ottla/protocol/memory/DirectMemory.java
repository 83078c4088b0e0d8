package io.ottla.protocol.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.ottla.limits.heap.HeapAccount;
import java.lang.management.ManagementFactory;

/**
 * Divides direct memory into budgets that add up to less than the JVM's limit. Exceeding that limit would fail an
 * arbitrary allocation.
 *
 * <pre>
 *   | 1/4 requests | 1/4 large requests | 1/4 answers of leaders | 1/8 responses | 1/8 sockets, Akka, files |
 * </pre>
 *
 * <p>A request that is larger than its quarter is read when no other large one is, up to 5/16.
 *
 * @param bytes all that the process may have
 */
public record DirectMemory(long bytes) {
    private static final String OPTION = "MaxDirectMemorySize";

    /** That of this process: {@code -XX:MaxDirectMemorySize}, or as much as the heap may have where that is not given. */
    public static DirectMemory ofThisProcess() {
        return Known.MEMORY;
    }

    /** Read when it is first needed. */
    private static final class Known {
        private static final DirectMemory MEMORY = new DirectMemory(limit());

        private static long limit() {
            HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            long given =
                    jvm == null ? 0 : Long.parseLong(jvm.getVMOption(OPTION).getValue());
            return given > 0 ? given : HeapAccount.OF_PROCESS.heapBytes();
        }
    }

    /** How much requests of ordinary size may hold. */
    public long requests() {
        return bytes / 4;
    }

    /** How much large requests may hold. */
    public long largeRequests() {
        return bytes / 4;
    }

    /** The largest request that there is room for. */
    public long largestRequest() {
        return bytes / 16 * 5;
    }

    /** How much responses may hold that clients have not taken yet. */
    public long responses() {
        return bytes / 8;
    }

    /** How much the answers of leaders may hold until their records are on the disks of followers here. */
    public long leadersAnswers() {
        return bytes / 4;
    }

    /** How much the answers of other clusters may hold until mirrors have appended them. It is part of the last eighth. */
    public long sourcesAnswers() {
        return bytes / 16;
    }
}
