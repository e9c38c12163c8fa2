package io.e3fx.app.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prints and parses the path of a setting, as in {@code upstream.nodes["10.2.0.1:80"]} or {@code methods[1]}. A parsed path is
 * split at every dot, so that {@code a.b} is the same whether a text nests it or has it as one name. Immutable.
 */
public final class FieldPath {

    private static final Pattern STEP =
            Pattern.compile("\\.?([^\\s.\\[\\]\"=]++)|(\\[\\d{1,9}])|\\.?\\[(\"(?:[^\"\\\\]++|\\\\.)*+\")]");

    private static final Pattern FLAT_NAME = Pattern.compile("(?U)[\\w$@-]++(?:\\.[\\w$@-]++|\\[\\d{1,9}])*+");
    private static final Pattern BOUNDARY = Pattern.compile("\\.|(?=\\[\\d++])");

    /** Names without dots, and indexes in their brackets. */
    private final List<String> steps;

    private FieldPath(List<String> steps) {
        this.steps = List.copyOf(steps);
    }

    /** Returns a setting's path. The root's is empty. The documents of YAML are numbered like an array's elements. */
    public static String of(Setting setting) {
        return setting.parent()
                .map(parent -> of(of(parent), parent, setting.index()))
                .orElse("");
    }

    /** Returns the path of a container's child, given that of the container. */
    public static String of(String path, Setting container, int index) {
        if (container.isArray()) {
            return path + "[" + index + "]";
        }
        String name = container.children().get(index).name();
        if (!isPlain(name)
                && !(container.syntax().isFlat() && FLAT_NAME.matcher(name).matches())) {
            return path + "[" + Excerpts.quoted(name) + "]";
        }
        return path.isEmpty() ? name : path + "." + name;
    }

    private static boolean isPlain(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (!Character.isLetterOrDigit(name.charAt(i)) && "_$@-".indexOf(name.charAt(i)) < 0) {
                return false;
            }
        }
        return !name.isEmpty();
    }

    /** Parses a printed or typed path. Returns empty if the text is none, as with a space outside quotes. */
    public static Optional<FieldPath> parse(String path) {
        List<String> steps = new ArrayList<>();
        Matcher step = STEP.matcher(path);
        for (int at = 0; at < path.length(); at = step.end()) {
            if (!step.region(at, path.length()).lookingAt()) {
                return Optional.empty();
            }
            if (step.group(3) == null) {
                steps.add(step.group(step.group(1) == null ? 2 : 1));
                continue;
            }
            Optional<Setting> quoted = JsonSettings.parse("[" + step.group(3) + "]");
            if (quoted.isEmpty()) {
                return Optional.empty();
            }
            steps.addAll(split(quoted.get().children().getFirst().text()));
        }
        return steps.isEmpty() ? Optional.empty() : Optional.of(new FieldPath(steps));
    }

    /** The names without their dots. A text that lacks one of them has no such setting, unless it spells it with escapes. */
    public List<String> names() {
        return steps.stream().filter(step -> !isIndex(step)).toList();
    }

    /** Whether the setting's path ends with this one. This one may omit indexes, apart from a last one. */
    public boolean isEndOf(Setting setting, boolean ignoresCase) {
        int wanted = steps.size() - 1;
        for (Setting at = setting; at.parent().isPresent(); at = at.parent().get()) {
            for (String step : stepsTo(at, at.parent().get()).reversed()) {
                if (ignoresCase ? step.equalsIgnoreCase(steps.get(wanted)) : step.equals(steps.get(wanted))) {
                    wanted--;
                } else if (!isIndex(step) || wanted == steps.size() - 1) {
                    return false;
                }
                if (wanted < 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<String> stepsTo(Setting child, Setting parent) {
        return parent.isArray() ? List.of("[" + child.index() + "]") : split(child.name());
    }

    private static List<String> split(String name) {
        return name.indexOf('.') < 0 && name.indexOf('[') < 0 ? List.of(name) : List.of(BOUNDARY.split(name, -1));
    }

    private static boolean isIndex(String step) {
        return step.startsWith("[") && step.endsWith("]");
    }
}
