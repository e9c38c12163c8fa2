# Selects the JDK for Maven: ". .ci/jdk.sh 25" takes only that release, and "25+" also a newer one.
# The formatter and the lint need exactly 25, because they use the internals of javac.
for home in "${JAVA_HOME:-}" "$(/usr/libexec/java_home -v "$1" 2>/dev/null)" /usr/lib/jvm/* ~/.sdkman/candidates/java/* ~/.jdks/* \
    {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
    # Without lib/modules it is not a JDK: on macOS /usr/bin/javac is a stub.
    [ -n "$home" ] && [ -f "$home/lib/modules" ] || continue
    [[ $("$home/bin/javac" -version 2>&1) =~ javac\ ([0-9]+) ]] || continue
    release=${BASH_REMATCH[1]}
    if [[ $release -eq ${1%+} || ($1 = *+ && $release -gt ${1%+}) ]]; then
        export JAVA_HOME=$home
        return
    fi
done
echo "$0 needs JDK ${1/+/ or newer}, but none was found: install it, or set JAVA_HOME." >&2
exit 1
