# Starts the programs of e3fx. Read by ./e3fx, which builds them first, and by the command of an installation; both say
# where the jars are (lib) and which Java runs them (java).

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

# Java names files by the locale. That of C, which cron and containers have, knows ASCII alone.
case $(locale charmap 2>/dev/null) in
    ANSI_X3.4-1968 | US-ASCII) export LC_ALL=C.UTF-8 ;;
esac

# Becomes a program with the window's libraries: options of the JVM, the class, its arguments.
window() {
    # In the same order each time: the JVM passes a cache over that was made with another class path.
    jars=$(LC_ALL=C && printf '%s:' "$lib"/app/*.jar)
    set -- -cp "${jars%:}" "-De3fx.node.lib=$lib/node" "$@"
    # The Java of an installation has JavaFX.
    [ -d "$lib/javafx" ] && set -- "--module-path=$lib/javafx" "$@"
    exec "$java" --add-modules=javafx.controls --enable-native-access=javafx.graphics,ALL-UNNAMED \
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

# Becomes the program that the first word names: the window without one, a member, or the command line.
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
            exec "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
                -cp "$lib/app/*" "-De3fx.node.lib=$lib/node" "-De3fx.build=${built:-}" io.e3fx.launcher.cli.Main "$@"
            ;;
    esac
}
