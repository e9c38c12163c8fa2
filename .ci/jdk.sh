# Sourced by the other scripts. The formatter runs only if Maven itself runs on JDK 25 or newer, so this selects one.
for home in "${JAVA_HOME:-}" "$(/usr/libexec/java_home -v 25+ 2>/dev/null)" /usr/lib/jvm/*; do
    # Without lib/modules it is not a JDK: on macOS /usr/bin/javac is a stub.
    if [ -n "$home" ] && [ -f "$home/lib/modules" ] && "$home/bin/javac" -version 2>&1 | grep -Eq '^javac (2[5-9]|[3-9][0-9])'; then
        export JAVA_HOME=$home
        return
    fi
done
echo "Set JAVA_HOME to a JDK 25 or newer." >&2
exit 1
