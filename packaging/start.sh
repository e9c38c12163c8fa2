# Starts the programs of e3fx. Each e3fx script sources this file, then sets these variables and calls "start":
#   lib          the directory that contains app and node
#   java         the java command
#   javafx       the JavaFX jars, unless the runtime includes them
#   user_caches  the AOT caches, unless they are beside the jars
#   built        the build's directory, when run from source
javafx= user_caches= built=
wanted_java=25

fail() {
    printf 'e3fx: %s\n' "$1" >&2
    exit 1
}

# The major version of the Java in a folder; 0 if there is none. On macOS /usr has bin/java and bin/javac, but they are stubs
# that run a JDK elsewhere, and JAVA_HOME must name that one.
java_version() {
    version=
    if [ -x "$1/bin/java" ] && [ -x "$1/bin/$tool" ]; then
        if [ -r "$1/release" ]; then
            version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release")
        fi
        if [ -z "$version" ] && [ -f "$1/lib/modules" ]; then
            version=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p')
        fi
    fi
    printf '%s' "${version:-0}"
}

# The installation that contains the java command in the PATH.
java_of_path() {
    found=$(command -v java) || return 0
    found=$(readlink -f "$found" 2>/dev/null) || return 0
    dirname "$(dirname "$found")"
}

java_property() {
    "$1" -XshowSettings:properties -version 2>&1 | sed -n "s/^ *$2 = //p"
}

# find_java TOOL NAME: sets java_home and java from the first installation that is new enough and has the tool.
find_java() {
    tool=$1
    for candidate in "${JAVA_HOME:-}" "$(java_of_path)" \
        "$(/usr/libexec/java_home -v "$wanted_java+" 2>/dev/null)" \
        /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* \
        "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/* "${HOME:-}"/.local/share/mise/installs/java/* \
        /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
        /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
        /opt/* /opt/*/*; do
        if [ -n "$candidate" ] && [ "$(java_version "$candidate")" -ge "$wanted_java" ]; then
            java_home=$candidate java=$candidate/bin/java
            return 0
        fi
    done
    # The java of the PATH may be a stub, or the shim of a version manager.
    java_home=$(java_property java java.home)
    java=$java_home/bin/java
    [ -n "$java_home" ] && [ "$(java_version "$java_home")" -ge "$wanted_java" ] && return 0
    fail "$2 $wanted_java or newer is required, but none was found: install one (https://adoptium.net) or set JAVA_HOME"
}

# Prints what identifies the build of Java, which an AOT cache must match. An update may keep the path.
describe_java() {
    { cat "$java_home/release"; wc -c <"$java_home/lib/modules"; } 2>/dev/null
}

# use_user_caches SYSTEM RUNTIME: selects a directory for this build and runtime, which Java fills in the background.
use_user_caches() {
    case $1:${XDG_CACHE_HOME:-} in
        mac:*) user_caches=${HOME:+$HOME/Library/Caches} ;;
        *:/*) user_caches=$XDG_CACHE_HOME ;;
        *) user_caches=${HOME:+$HOME/.cache} ;;
    esac
    read -r build_id <"$lib/app/build-id"
    user_caches=${user_caches:+$user_caches/e3fx/$build_id-$2}
}

# require_library NAME FILE: fails unless the system has a shared library that JavaFX links to.
require_library() {
    PATH=$PATH:/sbin:/usr/sbin ldconfig -p 2>/dev/null | grep -qF "$2" && return 0
    (
        IFS=:
        for directory in ${LD_LIBRARY_PATH:-} /usr/lib/* /usr/lib /usr/lib64 /lib/* /usr/local/lib /run/current-system/sw/lib; do
            [ -e "$directory/$2" ] && exit 0
        done
        exit 1
    ) && return 0
    fail "the app needs the $1 library ($2; Debian: apt install libgtk-3-0 libxtst6 libgl1 libxxf86vm1); to start a cluster without the app, run: $0 up"
}

# A window needs a display and, on Linux, two libraries. Without OpenGL, JavaFX prints an error and renders in software.
check_display() {
    [ "$(uname -s)" = Linux ] || return 0
    if [ -z "${DISPLAY:-}" ] && [ -z "${WAYLAND_DISPLAY:-}" ]; then
        fail "there is no display for the app (DISPLAY and WAYLAND_DISPLAY are not set); to start a cluster without the app, run: $0 up"
    fi
    require_library 'GTK 3' libgtk-3.so.0
    require_library XTest libXtst.so.6
}

# Java encodes file names in the locale's charset. The C locale, common in cron and containers, supports only ASCII.
# Java also falls back to it if any variable names a locale that is not installed, which "locale" reports in a sentence.
case $(locale charmap 2>&1) in
    ANSI_X3.4-1968 | US-ASCII | *' '*) export LC_ALL=C.UTF-8 ;;
esac

# Java opens every jar when it looks for a service, so a command omits the large ones that only the app uses.
# MakeCaches must use the same class path, or the JVM ignores the AOT cache.
class_path() {
    for jar in "$lib"/app/*.jar; do
        case $program:${jar##*/} in
            command:app-* | command:atlantafx-* | command:controlsfx-* | command:dbus-* | command:jna-*) ;;
            *) printf '%s:' "$jar" ;;
        esac
    done
}

# Sets own_command to how a shell in any directory calls this script, for the commands that e3fx offers to paste.
find_own_command() {
    case $0 in
        /*) own_command=$0 ;;
        *) own_command=$PWD/${0#./} ;;
    esac
    in_path=$(command -v e3fx)
    case $in_path in
        /*) [ "$in_path" -ef "$0" ] && own_command=e3fx ;;
    esac
}

java_includes_javafx() {
    [ -e "$java_home/lib/javafx.properties" ] || grep -qs '^MODULES=.*javafx\.' "$java_home/release"
}

# Runs $program, which is "command" or "window". Takes JVM options, the main class and its arguments.
exec_java() {
    jars=$(LC_ALL=C && class_path)
    cache=${user_caches:-$lib/app}/$program.aot
    # The JVM would report an outdated cache on standard output, where scripts expect the command's result.
    [ -r "$cache" ] && set -- '-Xlog:aot*=off,cds*=off' "-XX:AOTCache=$cache" "$@"
    options=$program
    if [ "$program" = window ] && [ -n "$javafx" ]; then
        if java_includes_javafx; then
            options=own-javafx jars="$javafx/*:$jars"
            set -- "@$lib/app/tuning.options" "$@"
        else
            set -- "--module-path=$javafx" "$@"
        fi
    fi
    find_own_command
    exec "$java" "@$lib/app/$options.options" -cp "${jars%:}" "-De3fx.node.lib=$lib/node" \
        "-De3fx.command=$own_command" "-De3fx.build=$built" "-De3fx.cache=$user_caches" "-De3fx.javafx=$javafx" "$@"
}

# Runs the program that the first argument selects: the app (the default), a member or the command line.
start() {
    case ${1:-app} in
        app)
            [ $# -gt 0 ] && shift
            set -- io.e3fx.app.Main "$@"
            [ "$(uname -s)" = Darwin ] && set -- "-Xdock:icon=$lib/app/e3fx.icns" "$@"
            program=window
            exec_java "$@"
            ;;
        node)
            shift
            set -- -jar "$lib"/node/node-*.jar "$@"
            for cache in "${user_caches:-$lib/node}"/node-*.aot; do
                [ -r "$cache" ] && set -- "-XX:AOTCache=$cache" "$@"
            done
            exec "$java" "@$lib/node/jvm.options" "$@"
            ;;
        *)
            program=command
            exec_java io.e3fx.launcher.cli.Main "$@"
            ;;
    esac
}
