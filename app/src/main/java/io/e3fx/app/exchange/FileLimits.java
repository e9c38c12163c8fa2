package io.e3fx.app.exchange;

import io.e3fx.app.formats.Formats;
import io.e3fx.app.operations.OperationLimits;

/** Size limits for imports. */
final class FileLimits {

    /** The maximum length of a text file, which equals the limit of the syntax check. */
    static final int MOST_CHARACTERS = Formats.MOST_CHARACTERS;

    /** Equal to the maximum number of keys in a plan. */
    static final int MOST_KEYS = OperationLimits.defaults().planned().maxNodes();

    private FileLimits() {}
}
