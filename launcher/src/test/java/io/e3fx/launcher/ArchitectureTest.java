package io.e3fx.launcher;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;

/** Enforces the dependency rules between this module's packages. */
@AnalyzeClasses(packages = "io.e3fx.launcher", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule packagesUseOnlyWhatTheTableAllows = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("client")
            .definedBy("io.e3fx.launcher.client..")
            .layer("cluster")
            .definedBy("io.e3fx.launcher.cluster..")
            .layer("bench")
            .definedBy("io.e3fx.launcher.bench..")
            .layer("experiment")
            .definedBy("io.e3fx.launcher.experiment..")
            .layer("usage")
            .definedBy("io.e3fx.launcher.usage..")
            .layer("cli")
            .definedBy("io.e3fx.launcher.cli..")
            .whereLayer("client")
            .mayNotAccessAnyLayer()
            .whereLayer("cluster")
            .mayOnlyAccessLayers("client")
            .whereLayer("bench")
            .mayOnlyAccessLayers("client")
            .whereLayer("experiment")
            .mayOnlyAccessLayers("cluster", "client")
            .whereLayer("usage")
            .mayOnlyAccessLayers("client")
            .whereLayer("cli")
            .mayOnlyAccessLayers("cluster", "client", "bench", "experiment", "usage");

    @ArchTest
    static final ArchRule clientsDependOnlyOnSharedCode = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("common")
            .definedBy("io.e3fx.launcher.client")
            .layer("http")
            .definedBy("io.e3fx.launcher.client.http")
            .layer("tls")
            .definedBy("io.e3fx.launcher.client.tls")
            .layer("v2")
            .definedBy("io.e3fx.launcher.client.v2")
            .layer("v3")
            .definedBy("io.e3fx.launcher.client.v3")
            .layer("admin")
            .definedBy("io.e3fx.launcher.client.admin")
            .layer("connect")
            .definedBy("io.e3fx.launcher.client.connect")
            .whereLayer("connect")
            .mayOnlyAccessLayers("common", "v2", "v3")
            .whereLayer("common")
            .mayNotAccessAnyLayer()
            .whereLayer("tls")
            .mayOnlyAccessLayers("common")
            .whereLayer("http")
            .mayOnlyAccessLayers("common")
            .whereLayer("v2")
            .mayOnlyAccessLayers("common", "http")
            .whereLayer("v3")
            .mayOnlyAccessLayers("common", "http")
            .whereLayer("admin")
            .mayOnlyAccessLayers("common", "http");

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.e3fx.launcher.(*)..").should().beFreeOfCycles();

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
    static final ArchRule onlyClientUsesHttp = noClasses()
            .that()
            .resideOutsideOfPackage("io.e3fx.launcher.client..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("java.net.http..");

    @ArchTest
    static final ArchRule ctlNeedsOnlyTheClientAndAConsole = noClasses()
            .that()
            .resideInAPackage("io.e3fx.launcher.cli.ctl..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.e3fx.launcher.cli", "io.e3fx.launcher.cluster..");

    @ArchTest
    static final ArchRule onlyTheConsoleTouchesTheStandardStreams = ArchRuleDefinition.classes()
            .that()
            .resideOutsideOfPackage("io.e3fx.launcher.cli.terminal..")
            .should(notAccessStandardStreams());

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
