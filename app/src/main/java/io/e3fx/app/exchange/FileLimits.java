package io.e3fx.app.exchange;

import io.e3fx.app.formats.Formats;
import io.e3fx.app.operations.OperationLimits;

/** How much is imported from a file. */
final class FileLimits {

    /** What is read of a file that is a text: so many characters are checked. */
    static final int MOST_CHARACTERS = Formats.MOST_CHARACTERS;

    /** In UTF-16 each character takes two bytes, in UTF-8 most take one. */
    static final int MOST_BYTES = 2 * MOST_CHARACTERS;

    /** So many keys are one plan, too. */
    static final int MOST_KEYS = OperationLimits.defaults().planned().maxNodes();

    /** Folders deeper than this are not meant for keys. */
    static final int DEEPEST_FOLDER = 16;

    private FileLimits() {}
}
