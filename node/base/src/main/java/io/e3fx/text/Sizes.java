package io.e3fx.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Byte sizes for display. */
public final class Sizes {

    private Sizes() {}

    /** Formats a size in powers of 1024, rounded to the nearest, such as {@code 1.4 MiB} or {@code 23 MiB}. */
    public static String text(long bytes) {
        List<String> units = List.of("B", "KiB", "MiB", "GiB", "TiB");
        int unit = 0;
        double size = (double) bytes;
        while (Math.round(size) >= 1024 && unit < units.size() - 1) {
            size /= 1024;
            unit++;
        }
        long tenths = Math.round(size * 10);
        return (unit > 0 && tenths < 100 ? BigDecimal.valueOf(tenths, 1) : Math.round(size)) + " " + units.get(unit);
    }

    /** Formats a size in powers of 1000, as etcdctl does: {@code 20 kB}. It rounds twice, so 233.47 becomes 234. */
    public static String decimalText(long bytes) {
        List<String> units = List.of("B", "kB", "MB", "GB", "TB");
        int unit = 0;
        long divisor = 1;
        while (bytes / divisor >= 1000 && unit < units.size() - 1) {
            divisor *= 1000;
            unit++;
        }
        BigDecimal size = BigDecimal.valueOf(bytes).divide(BigDecimal.valueOf(divisor), 1, RoundingMode.HALF_UP);
        int decimals = unit > 0 && size.compareTo(BigDecimal.TEN) < 0 ? 1 : 0;
        return size.setScale(decimals, RoundingMode.HALF_EVEN) + " " + units.get(unit);
    }
}
