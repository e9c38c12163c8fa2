package io.e3fx.app.cluster.leases;

import io.e3fx.client.lease.Lease;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Matches lease IDs against the text of the filter.
 *
 * @param hex a part of the ID as etcdctl prints it
 * @param decimal the whole ID, as JSON output has it
 */
record LeaseFilter(String text, Optional<String> hex, OptionalLong decimal) {

    /** A text of this length that matches an ID is meant as one. */
    private static final int WHOLE_ID_CHARS = 15;

    static LeaseFilter of(String typed) {
        String text = typed.strip();
        OptionalLong decimal = OptionalLong.empty();
        if (text.matches("-?[0-9]{1,20}") && new BigInteger(text).bitLength() <= Long.SIZE) {
            decimal = OptionalLong.of(new BigInteger(text).longValue());
        }
        String hex = text.toLowerCase(Locale.ROOT).replaceFirst("^0x(?=.)", "");
        return new LeaseFilter(text, hex.matches("[0-9a-f]{1,16}") ? Optional.of(hex) : Optional.empty(), decimal);
    }

    boolean matches(long id) {
        return text.isEmpty()
                || (decimal.isPresent() && decimal.getAsLong() == id)
                || (hex.isPresent() && Lease.hexId(id).contains(hex.get()));
    }

    /** Whether the text is this whole ID, so that keys need not be searched. */
    boolean names(long id) {
        return text.length() >= WHOLE_ID_CHARS && matches(id);
    }
}
