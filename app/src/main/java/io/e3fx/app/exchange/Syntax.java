package io.e3fx.app.exchange;

import io.e3fx.app.exchange.UnfitFileException.Fault;
import io.e3fx.app.formats.Format;
import io.e3fx.app.formats.FormatCheck;
import io.e3fx.app.formats.Formats;

/** Refuses what breaks the rules of its format, in the words that the editor has for values. Stateless. */
final class Syntax {

    private Syntax() {}

    static void check(Format format, String text) throws UnfitFileException {
        switch (Formats.check(format, text)) {
            case FormatCheck.Valid _ -> {}
            case FormatCheck.Invalid(int line, int column, String message) ->
                throw new UnfitFileException(Fault.SYNTAX, line, column, message);
            case FormatCheck.Unchecked _ -> throw new UnfitFileException(Fault.TOO_LARGE, FileLimits.MOST_CHARACTERS);
        }
    }
}
