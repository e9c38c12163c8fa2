package io.e3fx.launcher;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.CacheMode;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.e3fx.testkit.MainClasses;
import io.e3fx.testkit.PackageTable;

/** Enforces the dependency rules between this module's packages. */
@AnalyzeClasses(
        packages = {"io.e3fx.launcher", "io.e3fx.client"},
        importOptions = MainClasses.class,
        cacheMode = CacheMode.PER_CLASS)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packagesUseOnlyWhatTheTableAllows = PackageTable.rule("io.e3fx.launcher", """
            bench:
            cli: bench cli.cluster cli.command cli.completion cli.diagnostics cli.etcdctl cli.etcdctl.v2 \
                cli.etcdctl.v3 cli.members cli.terminal cli.transfer cluster..
            cli.cluster: cli.command cli.eject cli.terminal cluster.. transfer
            cli.command: cli.etcdctl cli.terminal cluster.. recovery
            cli.completion: cli.eject
            cli.diagnostics: bench cli.command cli.eject cli.terminal cluster.. experiment health usage
            cli.eject: cluster..
            cli.etcdctl:
            cli.etcdctl.v2: cli.etcdctl cli.etcdctl.v2.session cli.terminal
            cli.etcdctl.v2.session: cli.etcdctl cli.terminal
            cli.etcdctl.v3: cli.etcdctl cli.terminal
            cli.members: cli.command cli.terminal cluster..
            cli.terminal:
            cli.transfer: cli.command cli.eject cli.terminal cluster.. health recovery transfer usage
            cluster: reset transfer cluster.files cluster.logs cluster.owner cluster.ports cluster.process cluster.spec
            cluster.doctor: cluster cluster.ports cluster.process cluster.spec
            cluster.files: cluster.ports cluster.process cluster.spec
            cluster.logs: cluster.spec
            cluster.owner: cluster.files cluster.spec
            cluster.ports: cluster.spec
            cluster.process: cluster.spec
            cluster.spec:
            experiment: cluster..
            health: usage
            recovery: cluster..
            reset: reset.v2
            reset.v2:
            transfer: usage
            usage:
            """);

    @ArchTest
    static final ArchRule clientPackagesUseOnlyWhatTheTableAllows = PackageTable.rule("io.e3fx.client", """
            .: transport
            admin: . http kv transport
            auth: . kv
            cluster: . auth kv maintenance transport tree
            connect: . cluster transport v2 v3
            http: . tls transport
            kv: . transport
            lease: . kv transport
            maintenance: . transport
            members: . cluster maintenance transport
            tls: . transport
            transport:
            tree: . kv transport
            v2: . admin auth cluster http kv transport tree
            v3: . auth cluster http kv lease maintenance transport tree v3.kv v3.range v3.rpc v3.tree
            v3.kv: . http kv lease transport tree v3.range v3.rpc
            v3.range: . kv transport v3.rpc
            v3.tree: . kv transport tree v3.kv v3.range v3.rpc
            v3.rpc: . auth http kv transport
            """);

    @ArchTest
    static final ArchRule clientDoesNotDependOnTheLauncher = noClasses()
            .that()
            .resideInAPackage("io.e3fx.client..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.e3fx.launcher..");

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.e3fx.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule localClusterClassesHaveNoCycles = slices().assignedFrom(
                    topLevelClassesOf("io.e3fx.launcher.cluster"))
            .should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule nothingDependsOnNodeOrApp = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.e3fx.node..", "io.e3fx.app..", "javafx..");

    @ArchTest
    static final ArchRule onlyCommandLineUsesPicocli = noClasses()
            .that()
            .resideOutsideOfPackage("io.e3fx.launcher.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("picocli..");

    @ArchTest
    static final ArchRule nothingUsesTheJdkHttpClient = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAPackage("java.net.http..")
            .because("the image does not contain its module");

    @ArchTest
    static final ArchRule ctlNeedsOnlyTheClientAndAConsole = noClasses()
            .that()
            .resideInAPackage("io.e3fx.launcher.cli.etcdctl..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.e3fx.launcher.cli",
                    "io.e3fx.launcher.cli.command",
                    "io.e3fx.launcher.cli.cluster",
                    "io.e3fx.launcher.cli.members",
                    "io.e3fx.launcher.cli.diagnostics",
                    "io.e3fx.launcher.cluster..");

    @ArchTest
    static final ArchRule onlyTheConsoleTouchesTheStandardStreams = ArchRuleDefinition.classes()
            .that()
            .resideOutsideOfPackage("io.e3fx.launcher.cli.terminal..")
            .should(notAccessStandardStreams());

    /** Makes a slice of each top-level class, together with its nested classes. */
    private static SliceAssignment topLevelClassesOf(String packageName) {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                if (!type.getPackageName().equals(packageName)) {
                    return SliceIdentifier.ignore();
                }
                return type.getEnclosingClass()
                        .map(this::getIdentifierOf)
                        .orElseGet(() -> SliceIdentifier.of(type.getSimpleName()));
            }

            @Override
            public String getDescription() {
                return "the top-level classes of " + packageName;
            }
        };
    }

    private static ArchCondition<JavaClass> notAccessStandardStreams() {
        return new ArchCondition<>("not touch System.in, System.out or System.err") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                type.getFieldAccessesFromSelf().stream()
                        .filter(access -> access.getTargetOwner().isEquivalentTo(System.class))
                        .map(JavaAccess::getDescription)
                        .forEach(what -> events.add(SimpleConditionEvent.violated(type, what)));
            }
        };
    }
}
