package io.e3fx.app.cluster.leases;

import io.e3fx.client.lease.Lease;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;

/**
 * Matches lease IDs against the text of the filter.
 *
 * @param hex a part of the ID as etcdctl prints it
 * @param decimal the whole ID, as JSON output has it
 */
record LeaseFilter(String text, String hex, Optional<Long> decimal) {

    /** A text of this length that matches an ID is meant as one. */
    private static final int WHOLE_ID_CHARS = 15;

    static LeaseFilter of(String typed) {
        String text = typed.strip();
        Optional<Long> decimal = Optional.empty();
        if (text.matches("-?[0-9]{1,20}") && new BigInteger(text).bitLength() <= Long.SIZE) {
            decimal = Optional.of(new BigInteger(text).longValue());
        }
        return new LeaseFilter(text, text.toLowerCase(Locale.ROOT).replaceFirst("^0x(?=.)", ""), decimal);
    }

    boolean matches(long id) {
        return text.isEmpty()
                || decimal.equals(Optional.of(id))
                || Lease.hexId(id).contains(hex);
    }

    /** Whether the text is this whole ID, so that keys need not be searched. */
    boolean names(long id) {
        return text.length() >= WHOLE_ID_CHARS && matches(id);
    }
}
