package io.e3fx.app.exchange;

import io.e3fx.app.formats.Formats;
import io.e3fx.app.operations.OperationLimits;

/** How much is imported from a file. */
final class FileLimits {

    /** What is read of a file that is a text: so many characters are checked. */
    static final int MOST_CHARACTERS = Formats.MOST_CHARACTERS;

    /** So many keys are one plan, too. */
    static final int MOST_KEYS = OperationLimits.defaults().planned().maxNodes();

    private FileLimits() {}
}
