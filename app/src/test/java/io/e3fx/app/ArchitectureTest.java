package io.e3fx.app;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import io.e3fx.app.session.ConnectionSettings;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.Session;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.connect.ClusterClients;
import io.e3fx.launcher.client.v2.V2Client;
import io.e3fx.launcher.client.v3.V3Client;
import io.e3fx.launcher.cluster.LocalCluster;
import java.util.stream.Stream;
import javafx.application.Platform;

@AnalyzeClasses(packages = "io.e3fx.app", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    /** The allowed dependencies of each package. The root and shell packages may use all others. */
    private static final String USES = """
            fx:
            kubernetes:
            formats: kubernetes
            files: formats
            text: fx kubernetes
            ssh:
            session: kubernetes ssh
            terminal: session ssh
            compare: formats fx kubernetes text
            value: formats fx kubernetes text
            keys: formats fx session
            editor: compare formats fx session terminal text value
            connect: files formats fx session ssh
            page: editor formats fx keys session terminal value
            tabs: editor fx keys page session
            members: fx page session
            health: formats fx keys members page session
            timeline: fx members page session
            snapshot: fx members page session
            experiments: fx page
            local: experiments fx members page session snapshot text value
            leases: fx keys page session
            accounts: fx page session
            storage: fx keys members page session
            changes: compare editor formats fx keys page session terminal text value
            events: changes compare formats fx keys page session
            requests: changes fx page session terminal
            operations: changes editor files formats fx keys page session terminal
            search: changes formats fx keys operations page session text
            history: changes compare formats fx keys operations page session value
            exchange: changes compare files formats fx keys operations page session
            """;

    @ArchTest
    static final ArchRule packagesUseOnlyWhatTheTableAllows = table();

    private static ArchRule table() {
        LayeredArchitecture rule = layeredArchitecture()
                .consideringOnlyDependenciesInLayers()
                .layer("root")
                .definedBy("io.e3fx.app")
                .layer("shell")
                .definedBy("io.e3fx.app.shell")
                .whereLayer("root")
                .mayNotBeAccessedByAnyLayer()
                .whereLayer("shell")
                .mayOnlyBeAccessedByLayers("root");
        for (String line : USES.lines().toList()) {
            String name = line.substring(0, line.indexOf(':'));
            rule = rule.layer(name).definedBy("io.e3fx.app." + name);
        }
        for (String line : USES.lines().toList()) {
            int colon = line.indexOf(':');
            LayeredArchitecture.LayerDependencySpecification layer = rule.whereLayer(line.substring(0, colon));
            String used = line.substring(colon + 1).strip();
            rule = used.isEmpty() ? layer.mayNotAccessAnyLayer() : layer.mayOnlyAccessLayers(used.split(" "));
        }
        return rule;
    }

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.e3fx.app.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlySessionDependsOnApiSpecificClients = noClasses()
            .that()
            .resideOutsideOfPackage("..session..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(V2Client.class, V3Client.class);

    @ArchTest
    static final ArchRule sessionDoesNotUseJavaFx = noClasses()
            .that()
            .resideInAPackage("..session..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("javafx..");

    @ArchTest
    static final ArchRule formatsArePure = noClasses()
            .that()
            .resideInAnyPackage("..formats..", "..kubernetes..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("javafx..");

    @ArchTest
    static final ArchRule viewModelsDoNotUseSceneGraph = noClasses()
            .that()
            .haveSimpleNameEndingWith("ViewModel")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("javafx.scene..");

    @ArchTest
    static void pureCoresDoNotUseJavaFx(JavaClasses classes) {
        noClasses()
                .that()
                .belongToAnyOf(named(
                        "keys.KeyTree",
                        "text.Rows",
                        "keys.TreeRow",
                        "keys.TreeEntry",
                        "keys.TreeLines",
                        "editor.EditState",
                        "editor.EditTransitions",
                        "compare.ValueLines",
                        "compare.Merge",
                        "compare.Difference",
                        "local.StartProgress",
                        "shell.Settings",
                        "events.EventRing",
                        "timeline.History",
                        "timeline.Track",
                        "timeline.GapDetector",
                        "timeline.ProbeSchedule",
                        "events.SeenEvent",
                        "accounts.AccountForm",
                        "accounts.AccountSelection",
                        "local.NewCluster",
                        "local.LogEnd",
                        "health.Observations",
                        "health.HealthHistory",
                        "health.KeyComparison",
                        "members.MemberLink",
                        "members.MemberCommand"))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("javafx..")
                .check(classes);
    }

    @ArchTest
    static final ArchRule onlyTheSessionTalksToTheCluster = noClasses()
            .that()
            .resideOutsideOfPackage("..session..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(V2Client.class);

    @ArchTest
    static final ArchRule keyWritesGoThroughJournal = noClasses()
            .that()
            .doNotHaveSimpleName("ClusterViewModel")
            .should()
            .callMethod(KeyspaceSession.class, "keys");

    @ArchTest
    static final ArchRule featuresUseTheInterfaceOfASession = noClasses()
            .that()
            .resideOutsideOfPackage("..session..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Session.class, ClusterClient.class);

    /** Exceptions: the connect and shell packages let the user select an API, and terminal formats commands for it. */
    @ArchTest
    static final ArchRule featuresCheckTraitsInsteadOfTheApi = noClasses()
            .that()
            .resideOutsideOfPackages("..session..", "..connect..", "..shell..", "..terminal..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(ApiVersion.class)
            .orShould()
            .callMethod(ConnectionSettings.class, "api");

    @ArchTest
    static final ArchRule oneClassOpensConnections = noClasses()
            .that()
            .doNotHaveFullyQualifiedName("io.e3fx.app.session.Clients")
            .should()
            .callConstructorWhere(target(owner(assignableTo(ClusterClient.class))))
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(ClusterClients.class);

    @ArchTest
    static final ArchRule onlyLocalStartsProcesses = noClasses()
            .that()
            .resideOutsideOfPackage("..local..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(LocalCluster.class);

    @ArchTest
    static final ArchRule onlyFxHandsWorkToTheFxThread = noClasses()
            .that()
            .resideOutsideOfPackage("..fx..")
            .should()
            .callMethod(Platform.class, "runLater", Runnable.class);

    /**
     * Tests need this to advance time and wait for idleness. The exempt classes wait for real processes and sockets, or
     * limit CPU time.
     */
    @ArchTest
    static void timeAndThreadsComeFromTheScheduler(JavaClasses app) {
        ArchRule rule = noClasses()
                .that()
                .resideOutsideOfPackage("..ssh..")
                .and()
                .haveNameNotMatching(
                        ".*\\.(Scheduler|Wiring|LocalClusterControl|TimedPattern|JdkChannel|JettyChannel|Relay|TunnelProxy)(\\$.*)?")
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe(
                                "it reads the system's time or starts a thread",
                                access -> access.getTarget()
                                        .getFullName()
                                        .matches(
                                                "java.*\\.(Thread\\.(sleep|of|startVirtual)|System\\.(nanoTime|currentTime)|Instant\\.now"
                                                        + "|InstantSource\\.system|Executors\\.newVirtual|Gatherers\\.mapConcurrent).*")));
        rule.check(app);
        rule.check(new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackagesOf(ClusterClient.class));
    }

    @ArchTest
    static final ArchRule stylingUsesOnlyStyleSheets =
            noClasses().should().callMethod(javafx.scene.Node.class, "setStyle", String.class);

    /** Loads classes by name, because some are not public. A name that no longer exists fails the test. */
    private static Class<?>[] named(String... names) {
        return Stream.of(names).map(ArchitectureTest::load).toArray(Class<?>[]::new);
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName("io.e3fx.app." + name, false, ArchitectureTest.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError("a rule names a class that does not exist: " + name, e);
        }
    }
}
