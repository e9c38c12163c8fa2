package io.e3fx.launcher.cluster.spec;

import com.sun.management.OperatingSystemMXBean;
import io.e3fx.capacity.KeyCapacity;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The maximum heap of each member of a local cluster. A member allocates only what its data needs.
 *
 * @param mebibytes from 128 MiB to 1 TiB
 */
public record MemberMemory(long mebibytes) {

    private static final long MIN_MEBIBYTES = 128;
    private static final long GIB = 1024;
    private static final long MAX_MEBIBYTES = GIB * GIB;
    private static final Pattern SIZE = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?) ?([mg])i?b?");

    /**
     * Checks the range.
     *
     * @throws IllegalArgumentException with a one-line message for the user
     */
    public MemberMemory {
        if (mebibytes < MIN_MEBIBYTES || mebibytes > MAX_MEBIBYTES) {
            throw new IllegalArgumentException(
                    "the memory of a member must be between 128m and 1024g, not " + mebibytes + "m");
        }
    }

    /**
     * Parses a size such as {@code 512m}, {@code 1.5G}, {@code 8Gi} or {@code 8 GB}. Units are powers of 1024, as in
     * Docker and Java.
     *
     * @throws IllegalArgumentException with a one-line message for the user
     */
    public static MemberMemory parse(String text) {
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a memory size such as 512m or 8g");
        }
        return new MemberMemory(
                Math.round(Double.parseDouble(size.group(1)) * (size.group(2).equals("g") ? GIB : 1)));
    }

    /**
     * Returns the heap size that a member needs for a snapshot's data, plus 50%. Members compact their history once it fills three quarters of the quota.
     *
     * @param requested the heap size that the user chose, if any. It is returned as is, provided that the data fits.
     * @return empty if the default heap is large enough
     * @throws ClusterException if the data exceeds the requested size or the machine's memory
     */
    static Optional<MemberMemory> requiredFor(
            long dataBytes, Optional<MemberMemory> requested, int members, long machineBytes) throws ClusterException {
        long data = Math.ceilDiv(dataBytes, 1L << 20);
        long machine = machineBytes >> 20;
        long wanted = Math.ceilDiv(heapFor(data * 3 / 2), 256) * 256;
        String size = "the snapshot's keys and history need " + data + " MiB in each member";
        if (requested.isPresent()) {
            if (requested.get().mebibytes < heapFor(data)) {
                throw new ClusterException(size + ", too much for --memory " + requested.get() + ": use --memory "
                        + new MemberMemory(wanted) + " or more");
            }
            return requested;
        }
        // The members together may use 3/4 of the machine's memory. Each process needs about 1.5 times the size of its
        // data.
        if (members * data * 3 / 2 > machine * 3 / 4) {
            throw new ClusterException(size + ", too much for " + members + (members == 1 ? " member" : " members")
                    + " on this machine (" + machine + " MiB): " + (members == 1 ? "" : "use --members 1, or ")
                    + "open the file in the app, which reads values from disk");
        }
        return wanted <= Math.min(2 * GIB, machine / 4) ? Optional.empty() : Optional.of(new MemberMemory(wanted));
    }

    /** Like {@link #requiredFor(long, Optional, int, long)}, on this machine. */
    public static Optional<MemberMemory> requiredFor(long dataBytes, Optional<MemberMemory> requested, int members)
            throws ClusterException {
        return requiredFor(dataBytes, requested, members, machineBytes());
    }

    private static long machineBytes() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
    }

    /** Returns the v3 quota of a member with this heap, or with the default one. */
    public static long quotaBytes(Optional<MemberMemory> memory) {
        long heap =
                memory.map(size -> size.mebibytes << 20).orElseGet(() -> Math.min((2 * GIB) << 20, machineBytes() / 4));
        return KeyCapacity.v3QuotaBytes(KeyCapacity.ofHeap(heap), 0);
    }

    /** Returns the heap size that a member needs for the given v3 quota. */
    private static long heapFor(long dataMebibytes) {
        return Math.max(MIN_MEBIBYTES, KeyCapacity.heapMebibytesFor(dataMebibytes << 20));
    }

    /** Formats the size for {@link #parse} and the JVM's {@code -Xmx}. */
    @Override
    public String toString() {
        return mebibytes % GIB == 0 ? mebibytes / GIB + "g" : mebibytes + "m";
    }
}
