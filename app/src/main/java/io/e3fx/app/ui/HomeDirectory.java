package io.e3fx.app.ui;

import java.util.regex.Matcher;

/** Expands the shell's abbreviation of the home directory in typed text. Stateless. */
public final class HomeDirectory {

    private HomeDirectory() {}

    /** Expands {@code ~/} at the start of a path, or of the value in {@code name=value}. */
    public static String expand(String word) {
        return word.replaceFirst("(?<=^|=)~(?=/)", Matcher.quoteReplacement(System.getProperty("user.home")));
    }
}
