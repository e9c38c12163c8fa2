package io.e3fx.text;

import java.math.BigInteger;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads lease IDs as clients print them. etcdctl prints hexadecimal; most libraries and JSON print decimal. */
public final class LeaseIds {
    private static final Pattern SYNTAX = Pattern.compile("(-?)(0[xX])?(\\p{XDigit}{1,20})");

    private LeaseIds() {}

    /**
     * Returns the IDs that the text may mean, the hexadecimal reading first. There are two if it has only decimal
     * digits and no leading zero, and none if it is not a signed or unsigned 64-bit number.
     */
    public static List<Long> readings(String text) {
        Matcher id = SYNTAX.matcher(text);
        if (!id.matches()) {
            return List.of();
        }
        boolean mayBeDecimal = id.group(2) == null && id.group(3).matches("[1-9][0-9]*");
        return (mayBeDecimal ? Stream.of(16, 10) : Stream.of(16))
                .map(radix -> new BigInteger(id.group(1) + id.group(3), radix))
                .filter(number -> number.bitLength() <= (number.signum() < 0 ? Long.SIZE - 1 : Long.SIZE))
                .map(BigInteger::longValue)
                .distinct()
                .toList();
    }
}
