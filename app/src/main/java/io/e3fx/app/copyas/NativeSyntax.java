package io.e3fx.app.copyas;

import io.e3fx.app.paste.ShellWords;
import io.e3fx.app.paste.UnsupportedSyntaxException;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.os.OperatingSystem;
import java.util.ArrayList;
import java.util.List;

/** Translates the POSIX commands that the app generates into PowerShell on Windows. */
public final class NativeSyntax {

    private NativeSyntax() {}

    /**
     * Translates a single command to PowerShell if the system is Windows. A script of several steps is not translated;
     * it is prefixed with a comment that says to run it in a POSIX shell.
     */
    public static String of(String posix, OperatingSystem os) {
        if (!os.isWindows()) {
            return posix;
        }
        try {
            return powershell(new ArrayList<>(ShellWords.split(posix, OperatingSystem.LINUX)));
        } catch (UnsupportedSyntaxException _) {
            return "# Run in a POSIX shell, such as bash\n" + posix;
        }
    }

    private static String powershell(List<String> words) {
        String[] first = words.removeFirst().split("=", 2);
        if (first.length == 2) {
            return Shell.POWERSHELL.withVariable(first[0], first[1], powershell(words));
        }
        // Call curl.exe explicitly, because in Windows PowerShell "curl" is an alias of Invoke-WebRequest.
        words.addFirst(first[0].equals("curl") ? "curl.exe" : first[0]);
        return Shell.POWERSHELL.line(words);
    }
}
