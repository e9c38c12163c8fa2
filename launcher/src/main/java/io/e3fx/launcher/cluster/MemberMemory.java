package io.e3fx.launcher.cluster;

import java.util.Locale;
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
     * @throws IllegalArgumentException with one line for the user
     */
    public MemberMemory {
        if (mebibytes < MIN_MEBIBYTES || mebibytes > MAX_MEBIBYTES) {
            throw new IllegalArgumentException(
                    "the memory of a member must be between 128m and 1024g, not " + mebibytes + "m");
        }
    }

    /**
     * Parses a size such as {@code 512m}, {@code 1.5G}, {@code 8Gi} or {@code 8 GB}. Units are powers of 1024, as in Docker and Java.
     *
     * @throws IllegalArgumentException with one line for the user
     */
    public static MemberMemory parse(String text) {
        Matcher size = SIZE.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a memory size such as 512m or 8g");
        }
        return new MemberMemory(
                Math.round(Double.parseDouble(size.group(1)) * (size.group(2).equals("g") ? GIB : 1)));
    }

    /** The size as {@link #parse} and the JVM's {@code -Xmx} take it. */
    @Override
    public String toString() {
        return mebibytes % GIB == 0 ? mebibytes / GIB + "g" : mebibytes + "m";
    }
}
