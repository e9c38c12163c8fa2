# Starts the programs of e3fx. Sourced by ./e3fx and by the installed command, which both set $lib (the directory of the
# jars) and $java.

fail() {
    printf 'e3fx: %s\n' "$1" >&2
    exit 1
}

# A window needs a display and, on Linux, GTK.
check_display() {
    [ "$(uname -s)" = Linux ] || return 0
    if [ -z "${DISPLAY:-}" ] && [ -z "${WAYLAND_DISPLAY:-}" ]; then
        fail "there is no display for the app (DISPLAY and WAYLAND_DISPLAY are not set); to start a cluster without the app, run: $0 up"
    fi
    PATH=$PATH:/sbin:/usr/sbin ldconfig -p 2>/dev/null | grep -q 'libgtk-3\.so\.0' && return 0
    for library in /usr/lib/*/libgtk-3.so.0 /usr/lib/libgtk-3.so.0 /usr/lib64/libgtk-3.so.0 \
        /lib/*/libgtk-3.so.0 /usr/local/lib/libgtk-3.so.0 /run/current-system/sw/lib/libgtk-3.so.0; do
        [ -e "$library" ] && return 0
    done
    fail "the app needs the GTK 3 library (libgtk-3.so.0; Debian: apt install libgtk-3-0); to start a cluster without the app, run: $0 up"
}

# Java encodes file names in the locale's charset. The C locale, common in cron and containers, supports only ASCII.
case $(locale charmap 2>/dev/null) in
    ANSI_X3.4-1968 | US-ASCII) export LC_ALL=C.UTF-8 ;;
esac

# Java opens every jar when it looks for a service, so a command omits the large ones that only the app uses.
class_path() {
    for jar in "$lib"/app/*.jar; do
        case $program:${jar##*/} in
            command:app-* | command:atlantafx-* | command:controlsfx-* | command:dbus-* | command:jna-*) ;;
            *) printf '%s:' "$jar" ;;
        esac
    done
}

# Runs Java with the jars of the app and the command line. Takes JVM options, the main class and its arguments.
exec_java() {
    # In the same order each time: the JVM ignores an AOT cache that was made with another class path.
    jars=$(LC_ALL=C && class_path)
    # By default, an exiting JVM waits 300 ms for threads that are blocked in a system call.
    exec "$java" -XX:UserThreadWaitAttemptsAtExit=0 -cp "${jars%:}" "-De3fx.node.lib=$lib/node" "$@"
}

# Commands need no locale data, and picocli need not search the jars for Groovy.
command_line() {
    program=command
    exec_java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
        -Djava.locale.providers=FALLBACK -Dpicocli.disable.closures=true "-De3fx.build=${built:-}" "$@"
}

window() {
    program=app
    # The runtime of an installation already includes JavaFX.
    [ -d "$lib/javafx" ] && set -- "--module-path=$lib/javafx" "$@"
    exec_java --add-modules=javafx.controls --enable-native-access=javafx.graphics,ALL-UNNAMED \
        -XX:+UseG1GC -XX:MaxGCPauseMillis=50 "$@"
}

# Creates the app's AOT cache, without a display.
train_app_cache() {
    scratch=$(mktemp -d) || return
    status=0
    (window "-XX:AOTCacheOutput=$lib/app/window.aot" -Dglass.platform=Headless -Dprism.order=sw \
        io.e3fx.app.AotTrainingRun "$scratch") || status=$?
    rm -rf "$scratch"
    return "$status"
}

train_command_cache() {
    (command_line "-XX:AOTCacheOutput=$lib/app/command.aot" io.e3fx.launcher.cli.CommandTrainingRun)
}

# Runs the program that the first argument selects: the app (the default), a member or the command line.
start() {
    case ${1:-app} in
        app)
            [ $# -gt 0 ] && shift
            set -- io.e3fx.app.Main "$@"
            [ -r "$lib/app/window.aot" ] && set -- "-XX:AOTCache=$lib/app/window.aot" "$@"
            window "$@"
            ;;
        node)
            shift
            set -- -jar "$lib"/node/node-*.jar "$@"
            for cache in "$lib"/node/node-*.aot; do
                [ -r "$cache" ] && set -- "-XX:AOTCache=$cache" "$@"
            done
            exec "$java" "@$lib/node/jvm.options" "$@"
            ;;
        *)
            set -- io.e3fx.launcher.cli.Main "$@"
            # The JVM would report an outdated cache on standard output, where scripts expect the command's result.
            [ -r "$lib/app/command.aot" ] && set -- "-XX:AOTCache=$lib/app/command.aot" '-Xlog:aot*=off,cds*=off' "$@"
            command_line "$@"
            ;;
    esac
}
