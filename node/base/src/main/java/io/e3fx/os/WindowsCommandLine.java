package io.e3fx.os;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits and quotes Windows command lines. Windows passes the arguments to a program as one string, which the program
 * splits by the rules of Microsoft's C runtime.
 */
public final class WindowsCommandLine {

    private WindowsCommandLine() {}

    @SuppressWarnings("restricted")
    static String ofThisProcess() {
        try {
            MemorySegment function =
                    SymbolLookup.libraryLookup("kernel32", Arena.global()).findOrThrow("GetCommandLineW");
            MemorySegment line = (MemorySegment) Linker.nativeLinker()
                    .downcallHandle(function, FunctionDescriptor.of(ValueLayout.ADDRESS))
                    .invokeExact();
            // Read one character at a time, because MemorySegment.getString may access memory beyond the terminating
            // NUL.
            MemorySegment chars = line.reinterpret(Integer.MAX_VALUE);
            StringBuilder text = new StringBuilder();
            while (chars.getAtIndex(ValueLayout.JAVA_CHAR, text.length()) != 0) {
                text.append(chars.getAtIndex(ValueLayout.JAVA_CHAR, text.length()));
            }
            return text.toString();
        } catch (Throwable e) {
            throw new IllegalStateException("cannot read the command line", e);
        }
    }

    static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean isInWord = false;
        boolean isQuoted = false;
        int backslashes = 0;
        int at = 0;
        while (at < line.length()) {
            char c = line.charAt(at++);
            boolean isSeparator = !isQuoted && (c == ' ' || c == '\t');
            if (c == '"') {
                // Before a quote, each pair of backslashes stands for one, and a leftover backslash escapes the quote.
                word.setLength(word.length() - (backslashes + 1) / 2);
                if (backslashes % 2 == 1) {
                    word.append(c);
                } else if (isQuoted && line.startsWith("\"", at)) {
                    word.append(line.charAt(at++));
                } else {
                    isQuoted = !isQuoted;
                }
            } else if (!isSeparator) {
                word.append(c);
            } else if (isInWord) {
                words.add(word.toString());
                word.setLength(0);
            }
            isInWord = !isSeparator;
            backslashes = c == '\\' ? backslashes + 1 : 0;
        }
        if (isInWord) {
            words.add(word.toString());
        }
        return words;
    }

    /** Quotes a word, if necessary, so that a program receives it unchanged. */
    public static String quote(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : enclose(word, "\\\"");
    }

    static String enclose(String word, String escapedQuote) {
        return '"' + word.replaceAll("\\\\++(?=\"|\\z)", "$0$0").replace("\"", escapedQuote) + '"';
    }
}
