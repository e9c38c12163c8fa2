package io.e3fx.testkit;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The allowed dependencies between a root package and its subpackages. */
public final class PackageTable extends ArchCondition<JavaClass> {
    private final String root;
    private final Map<String, List<String>> allowed = new HashMap<>();

    private PackageTable(String root, String table) {
        super("use only the packages that the table lists");
        this.root = root;
        table.lines().forEach(line -> {
            List<String> names = Stream.of(line.split("[: ]+"))
                    .map(name -> name.equals(".") ? root : root + "." + name)
                    .toList();
            allowed.put(names.getFirst(), names);
        });
    }

    /**
     * Returns a rule that fails for each package or dependency that the table does not list.
     *
     * @param table one line per package, in the form {@code package: packages that it may use}. Names are relative to
     *     {@code root}, and "." means the root itself. A name that ends in ".." includes its subpackages.
     */
    public static ArchRule rule(String root, String table) {
        return classes().that().resideInAPackage(root + "..").should(new PackageTable(root, table));
    }

    @Override
    public void check(JavaClass type, ConditionEvents events) {
        List<String> patterns = allowed.get(type.getPackageName());
        if (patterns == null) {
            events.add(SimpleConditionEvent.violated(type, "the table has no line for " + type.getPackageName()));
            return;
        }
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
            String used = dependency.getTargetClass().getBaseComponentType().getPackageName();
            if (matches(root + "..", used) && patterns.stream().noneMatch(pattern -> matches(pattern, used))) {
                events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
            }
        }
    }

    private static boolean matches(String pattern, String name) {
        return pattern.endsWith("..")
                ? (name + ".").startsWith(pattern.substring(0, pattern.length() - 1))
                : name.equals(pattern);
    }
}
