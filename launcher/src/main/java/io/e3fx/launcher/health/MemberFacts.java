package io.e3fx.launcher.health;

import io.e3fx.client.tls.Validity;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A member's quota, certificate and recent metrics. Each is empty if it could not be read.
 *
 * @param quotaBytes the space quota; {@link Long#MAX_VALUE} if disabled
 * @param certificate the validity of the certificate presented at the client URL
 */
public record MemberFacts(OptionalLong quotaBytes, Optional<Validity> certificate, MetricsWindow metrics) {

    public static final MemberFacts NONE = new MemberFacts(OptionalLong.empty(), Optional.empty(), MetricsWindow.EMPTY);

    /** The fraction of the quota at which a database is reported as nearly full. */
    public static final double QUOTA_WARNING = 0.8;

    public static final double QUOTA_CRITICAL = 0.95;
}
