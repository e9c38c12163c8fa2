package io.e3fx.os;

/** The operating systems that e3fx distinguishes. Other Unix systems count as Linux. */
public enum OperatingSystem {
    LINUX,
    MAC,
    WINDOWS;

    public static OperatingSystem current() {
        String name = System.getProperty("os.name", "");
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        return name.startsWith("Mac") ? MAC : LINUX;
    }

    public boolean isWindows() {
        return this == WINDOWS;
    }

    /** Returns the file name of a native program. */
    public String executable(String program) {
        return isWindows() ? program + ".exe" : program;
    }
}
