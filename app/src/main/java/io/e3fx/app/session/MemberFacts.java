package io.e3fx.app.session;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * What rarely changes about a member and is expensive to read. A part that could not be read is absent.
 *
 * @param quotaBytes its space quota; {@link Long#MAX_VALUE} if that is disabled
 * @param certificate of its client URL
 */
public record MemberFacts(OptionalLong quotaBytes, Optional<Validity> certificate) {}
