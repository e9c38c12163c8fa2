package io.e3fx.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Byte sizes for display. */
public final class Sizes {

    private Sizes() {}

    /**
     * Formats a size in powers of 1024, such as {@code 1.9 MiB} or {@code 23 MiB}. Rounds down, so that a size just
     * below a quota does not appear equal to the quota.
     */
    public static String text(long bytes) {
        return scaled(bytes, 1024, List.of("B", "KiB", "MiB", "GiB", "TiB"), RoundingMode.DOWN, RoundingMode.DOWN);
    }

    /** Formats a size in powers of 1000, as etcdctl does: {@code 20 kB}. It rounds twice, so 233.47 becomes 234. */
    public static String decimalText(long bytes) {
        return scaled(bytes, 1000, List.of("B", "kB", "MB", "GB", "TB"), RoundingMode.HALF_UP, RoundingMode.HALF_EVEN);
    }

    private static String scaled(
            long bytes, int base, List<String> units, RoundingMode toTenths, RoundingMode toWhole) {
        int unit = 0;
        long divisor = 1;
        while (bytes / divisor >= base && unit < units.size() - 1) {
            divisor *= base;
            unit++;
        }
        BigDecimal size = BigDecimal.valueOf(bytes).divide(BigDecimal.valueOf(divisor), 1, toTenths);
        int decimals = unit > 0 && size.compareTo(BigDecimal.TEN) < 0 ? 1 : 0;
        return size.setScale(decimals, toWhole) + " " + units.get(unit);
    }
}
