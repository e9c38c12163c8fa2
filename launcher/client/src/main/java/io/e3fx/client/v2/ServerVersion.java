package io.e3fx.client.v2;

/**
 * The response of {@code /version}. Immutable.
 *
 * @param server the member's version, such as {@code 3.4.23}
 * @param cluster the version that all members have agreed on, or {@code not_decided}
 */
public record ServerVersion(String server, String cluster) {}
