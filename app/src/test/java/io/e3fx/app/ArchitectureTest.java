package io.e3fx.app;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.junit.CacheMode;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.GivenClassesConjunction;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.testkit.MainClasses;
import io.e3fx.testkit.PackageTable;
import io.e3fx.testkit.SocketRules;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.input.Clipboard;

/** Checks the app's rules and those that span modules. They share one import of the classes, which is the slow part. */
@AnalyzeClasses(
        packages = "io.e3fx",
        importOptions = {MainClasses.class, ArchitectureTest.ClientSide.class},
        cacheMode = CacheMode.PER_CLASS)
class ArchitectureTest {

    private static final Pattern USES_TIME_OR_THREADS =
            Pattern.compile("java.*\\.(Thread\\.(sleep|of|startVirtual)|System\\.(nanoTime|currentTime)|Instant\\.now"
                    + "|InstantSource\\.system|Executors\\.newVirtual|Gatherers\\.mapConcurrent)");

    @ArchTest
    static final ArchTests model = ArchTests.in(ModelRules.class);

    @ArchTest
    static final ArchTests sockets = ArchTests.in(SocketRules.class);

    @ArchTest
    static final ArchRule packagesUseOnlyWhatTheTableAllows = PackageTable.rule("io.e3fx.app", """
            .: connect diagnostics keys.editor keys.events keys.search keys.tree local page session.. shell \
                shell.settings shell.workspace ui ui.value
            cluster.activity: page session.. ui
            cluster.auth: page session.. ui
            cluster.clients: cluster.members page session.. ui
            cluster.health: cluster.maintenance cluster.members cluster.timeline format page session.. ui
            cluster.leases: page session.. ui
            cluster.maintenance: cluster.members page session.. ui
            cluster.members: page session.. ui
            cluster.timeline: cluster.members page session.. ui
            cluster.usage: page session.. ui
            connect: paste session.. ssh ui
            connect.snapshot: page session.. ui
            console: copyas page paste session.. ui
            copyas: paste session.. ssh v2
            diagnostics: page session.. ui
            format:
            keys.browser: keys.tree ui
            keys.drafts: format session.. ui.diff
            keys.editor: format keys.drafts keys.live page session.. ui ui.diff ui.text ui.value v2
            keys.events: keys.tree keys.changes page session.. ui ui.diff ui.value
            keys.history: keys.editor keys.operations keys.tree page session.. ui ui.diff ui.value
            keys.importexport: copyas paste format keys.editor keys.operations keys.tree keys.changes page session.. ui ui.diff \
                ui.value
            keys.live: session.. ui
            keys.operations: copyas format keys.browser keys.editor keys.tree keys.changes page session.. ui ui.diff \
                ui.value v2
            keys.search: format keys.live keys.browser keys.drafts keys.editor keys.operations keys.tree page session.. ui ui.text \
                ui.value
            keys.tabs: keys.drafts keys.editor keys.tree page session.connection ui ui.diff
            keys.tree: format keys.live page session.. ui
            keys.changes: copyas format keys.editor keys.tree page session.. ui ui.diff
            local: cluster.members connect.snapshot local.experiments page session.changes session.connection ui
            local.experiments: cluster.timeline page session.changes ui
            local.logs: cluster.members local page session.. ui ui.text ui.value
            page: copyas format session.. ui ui.diff ui.value
            paste:
            session: session.connection session.history session.maintenance session.members \
                session.activity session.requests ssh
            session.activity: session.members
            session.changes: session.connection
            session.check: session.connection session.members ssh
            session.connection: session.v2 ssh
            session.history:
            session.maintenance:
            session.members: session.connection
            session.requests:
            session.v2:
            shell: cluster.health cluster.maintenance cluster.members connect connect.snapshot copyas diagnostics \
                keys.editor keys.search keys.tree local page paste session.. shell.settings shell.workspace ssh ui v2
            shell.settings: connect keys.browser keys.tabs keys.tree session.. ui
            shell.workspace: cluster.auth cluster.health cluster.leases cluster.maintenance cluster.members \
                cluster.timeline cluster.usage connect.snapshot console keys.browser keys.editor keys.events \
                keys.history keys.importexport keys.operations keys.search keys.tabs keys.tree keys.changes local \
                cluster.activity local.experiments local.logs cluster.clients page session.. shell.settings ssh ui \
                ui.diff ui.text ui.value format keys.live
            ssh:
            ui: session.changes session.connection
            ui.diff: format ui ui.text
            ui.text: format ui
            ui.value: format ui ui.text
            v2:
            """);

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.e3fx.app.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlySessionDependsOnApiSpecificClients = noAppClasses()
            .and()
            .resideOutsideOfPackage("..session..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(V2Client.class, V3Client.class);

    /**
     * In the shell, only {@code Tools} may depend on the features listed below. The rest of the shell reaches them
     * through commands and links.
     */
    @ArchTest
    static final ArchRule shellNamesFeaturesOnlyInTools = noAppClasses()
            .and()
            .resideInAPackage("..shell..")
            .and()
            .doNotHaveSimpleName("Tools")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..app.cluster.activity",
                    "..app.cluster.auth",
                    "..app.cluster.leases",
                    "..app.cluster.usage",
                    "..app.console",
                    "..app.keys.importexport",
                    "..app.local.logs");

    @ArchTest
    static final ArchRule sessionDoesNotUseJavaFx = noAppClasses()
            .and()
            .resideInAPackage("..session..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("javafx..");

    @ArchTest
    static final ArchRule formatsArePure = noAppClasses()
            .and()
            .resideInAnyPackage("..format..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("javafx..");

    @ArchTest
    static final ArchRule viewModelsDoNotUseSceneGraph = noAppClasses()
            .and()
            .haveSimpleNameEndingWith("ViewModel")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("javafx.scene..");

    @ArchTest
    static void pureCoresDoNotUseJavaFx(JavaClasses classes) {
        noAppClasses()
                .and()
                .belongToAnyOf(named(
                        "keys.tree.KeyTree",
                        "ui.text.Rows",
                        "keys.tree.TreeRow",
                        "keys.tree.TreeEntry",
                        "keys.tree.TreeLines",
                        "keys.editor.EditState",
                        "keys.editor.EditTransitions",
                        "ui.diff.Merge",
                        "ui.diff.Difference",
                        "local.StartProgress",
                        "connect.PastedConnection",
                        "console.RequestEffect",
                        "console.RunPlanner",
                        "shell.settings.Settings",
                        "keys.events.EventRing",
                        "cluster.timeline.History",
                        "cluster.timeline.Track",
                        "cluster.timeline.GapDetector",
                        "cluster.timeline.ProbeSchedule",
                        "keys.events.ObservedEvent",
                        "cluster.auth.AccountForm",
                        "cluster.auth.AccountSelection",
                        "local.NewCluster",
                        "local.logs.LogBuffer",
                        "cluster.health.KeyComparison",
                        "cluster.members.MemberCommand"))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("javafx..")
                .check(classes);
    }

    @ArchTest
    static final ArchRule onlyTheSessionTalksToTheCluster = noAppClasses()
            .and()
            .resideOutsideOfPackage("..session..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(V2Client.class);

    @ArchTest
    static final ArchRule keyWritesGoThroughJournal = noAppClasses()
            .and()
            .doNotHaveSimpleName("ClusterViewModel")
            .should()
            .callMethod(KeyspaceSession.class, "keys");

    @ArchTest
    static final ArchRule featuresUseTheInterfaceOfASession = noAppClasses()
            .and()
            .resideOutsideOfPackage("..session..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Session.class, ClusterClient.class);

    /**
     * Features must not depend on the API version. Four packages are exempt. In {@code connect} and {@code shell}, the
     * user selects an API. {@code copyas} formats commands for each API, and {@code diagnostics} reports it.
     */
    @ArchTest
    static final ArchRule featuresCheckTraitsInsteadOfTheApi = noAppClasses()
            .and()
            .resideOutsideOfPackages("..session..", "..connect", "..shell..", "..copyas..", "..diagnostics")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(ApiVersion.class)
            .orShould()
            .callMethod(ConnectionSettings.class, "api");

    @ArchTest
    static final ArchRule oneClassOpensConnections = noAppClasses()
            .and()
            .doNotHaveFullyQualifiedName("io.e3fx.app.session.connection.Clients")
            .should()
            .callConstructorWhere(target(owner(assignableTo(ClusterClient.class))))
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(ClusterClients.class);

    @ArchTest
    static final ArchRule onlyLocalStartsProcesses = noAppClasses()
            .and()
            .resideOutsideOfPackage("..local")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(LocalCluster.class);

    @ArchTest
    static final ArchRule onlyUiHandsWorkToTheFxThread = noAppClasses()
            .and()
            .resideOutsideOfPackage("..ui")
            .should()
            .callMethod(Platform.class, "runLater", Runnable.class);

    /**
     * Classes must get time and threads from the scheduler, so that tests can advance time and wait until the app is
     * idle. A few classes are exempt, because they need real time to wait for processes or sockets, or to limit CPU
     * time.
     */
    @ArchTest
    static final ArchRule timeAndThreadsComeFromTheScheduler = noClasses()
            .that()
            .resideInAnyPackage("io.e3fx.app..", "io.e3fx.client..")
            .and()
            .resideOutsideOfPackage("..ssh..")
            .and()
            .haveNameNotMatching(".*\\.(Scheduler|Wiring|LocalClusterControl|TimedPattern)(\\$.*)?")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "it reads the system's time or starts a thread",
                    access -> USES_TIME_OR_THREADS
                            .matcher(access.getTarget().getFullName())
                            .lookingAt()));

    @ArchTest
    static final ArchRule stylingUsesOnlyStyleSheets =
            noAppClasses().should().callMethod(javafx.scene.Node.class, "setStyle", String.class);

    /** {@link ClipboardText} removes the CRs that Windows' clipboard adds to all text. */
    @ArchTest
    static final ArchRule onlyClipboardTextUsesTheClipboard = noAppClasses()
            .and()
            .doNotBelongToAnyOf(ClipboardText.class)
            .should()
            .callMethod(Clipboard.class, "getSystemClipboard");

    /** Excludes the member, which has its own test, and the generated protobuf messages. */
    static final class ClientSide implements ImportOption {
        @Override
        public boolean includes(Location location) {
            String uri = location.asURI().toString();
            // The path of a jar in Maven's repository contains "io/e3fx" too.
            String name = uri.substring(Math.max(0, uri.lastIndexOf("/io/e3fx/")));
            boolean isGenerated = name.startsWith("/io/e3fx/messages/") && !name.contains("Json");
            return !isGenerated && !name.startsWith("/io/e3fx/node/");
        }
    }

    private static GivenClassesConjunction noAppClasses() {
        return noClasses().that().resideInAPackage("io.e3fx.app..");
    }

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
