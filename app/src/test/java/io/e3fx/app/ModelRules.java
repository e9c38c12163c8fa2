package io.e3fx.app;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import io.e3fx.client.kv.Versioned;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.client.tree.Watch;
import io.e3fx.client.v2.Action;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v2.ErrorCode;
import io.e3fx.client.v2.V2Error;
import io.e3fx.client.v2.V2Names;
import io.e3fx.client.v2.V2Node;
import io.e3fx.client.v2.V2Response;
import io.e3fx.keyspace.destination.tree.TreeSource;

/** Rules about the data model that span the client, the keyspace module, the command line and the app. */
class ModelRules {
    @ArchTest
    static final ArchRule v2WritesStayInV2Packages = noClasses()
            .that()
            .resideOutsideOfPackage("..v2..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(DirectoryWrite.class);

    @ArchTest
    static final ArchRule v2ResponsesStayInV2Packages = noClasses()
            .that()
            .resideOutsideOfPackage("..v2..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(V2Response.class, V2Node.class, Action.class);

    @ArchTest
    static final ArchRule keyspaceUsesTheV2ClientOnlyInItsV2Package = noClasses()
            .that()
            .resideInAPackage("io.e3fx.keyspace..")
            .and()
            .resideOutsideOfPackage("..v2..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..client.v2..");

    /**
     * ArchUnit cannot see uses of the error code constants, which the compiler inlines. The rule therefore restricts
     * the two classes that return the code of an error.
     */
    @ArchTest
    static final ArchRule v2ErrorCodesStayInV2Packages = noClasses()
            .that()
            .resideOutsideOfPackage("..v2..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(ErrorCode.class, V2Error.class);

    @ArchTest
    static final ArchRule v2NamesStayInV2Packages = noClasses()
            .that()
            .resideOutsideOfPackage("..v2..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(V2Names.class);

    @ArchTest
    static final ArchRule v3DoesNotDependOnV2 = noClasses()
            .that()
            .resideInAPackage("..client.v3..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..v2..");

    @ArchTest
    static final ArchRule directoriesStayInV2AndTreePackages = noClasses()
            .that()
            .resideOutsideOfPackages("..v2..", "..tree..", "io.e3fx.app..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(DirectoryNode.class, DirectoryTree.class);

    @ArchTest
    static final ArchRule onlyTreeViewsOfTheAppUseDirectories = noClasses()
            .that()
            .resideInAPackage("io.e3fx.app..")
            .and()
            .resideOutsideOfPackages("..v2..", "..app.keys.tree", "..app.keys.search", "..app.keys.events")
            // OutgoingFiles is exempt, because it creates a folder on disk when a directory is dragged out of the app.
            .and(not(named("OutgoingFiles")))
            // These classes are exempt, because they display a node of the key tree, which may be a directory.
            .and(not(named("DetailsView|CopyCommands|MemberComparisonViewModel")))
            .and(not(named("DeleteDialog|PlanPane|ChangedDialog|EntryPane")))
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(DirectoryNode.class);

    @ArchTest
    static final ArchRule onlyV2ReadsStoredDirectories = noClasses()
            .that()
            .resideOutsideOfPackages("..v2..", "..client.tree")
            .should()
            .callMethodWhere(method(DirectoryTree.class, "storedDirectories"))
            .orShould()
            .callMethodWhere(method(DirectoryTree.class, "listing"));

    /**
     * An "own key" is a key that has the same name as a directory. Only tree code may handle own keys. The formats
     * package is exempt, because it writes keys as trees.
     */
    @ArchTest
    static final ArchRule flatCodeIgnoresOwnKeys = noClasses()
            .that()
            .resideInAnyPackage("io.e3fx.client.*..", "io.e3fx.keyspace..", "io.e3fx.launcher..")
            .and()
            .resideOutsideOfPackages("..v2..", "..tree..", "..keyspace.formats")
            .should()
            .callMethodWhere(method(TreePath.class, "isOwnKey"))
            .orShould()
            .callMethodWhere(method(TreePath.class, "asOwnKey"));

    @ArchTest
    static final ArchRule plansDoNotCheckForDirectories = noClasses()
            .that()
            .resideInAPackage("io.e3fx.keyspace..")
            .and()
            .resideOutsideOfPackage("..v2..")
            // PlanRows is exempt, because it converts between plans and the rows of a tree, which may be directories.
            .and(not(named("PlanRows")))
            .should(ArchCondition.from(DescribedPredicate.<JavaClass>describe(
                    "test the type of a node",
                    type -> type.getInstanceofChecks().stream()
                            .anyMatch(check -> check.getRawType().isAssignableTo(Versioned.class)))));

    @ArchTest
    static final ArchRule flatCodeUsesOnlyEntries = noClasses()
            .that()
            .resideInAnyPackage("..client.v3.range", "..keyspace.formats..", "..app.keys.drafts")
            .or(named("PathRead|TreePlanner|KeyDifference|RecentVersions|DeletedValues|PastValue"))
            .or(named("Plan|FlatDestination|MutationRun|TxnPart"))
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(KeyNode.class);

    @ArchTest
    static final ArchRule theModelDoesNotDependOnTheTree = noClasses()
            .that()
            .resideInAnyPackage("io.e3fx.client", "..client.kv", "..client.lease", "..client.auth")
            .or()
            .resideInAnyPackage("..client.v3.kv", "..client.v3.range", "..client.v3.rpc")
            .or()
            .resideInAnyPackage("..keyspace.task", "..keyspace.plan", "..keyspace.destination")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..tree..");

    @ArchTest
    static final ArchRule plansDoNotDependOnV2 = noClasses()
            .that()
            .resideInAnyPackage("..keyspace.plan", "..keyspace.destination..", "..keyspace.task")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..v2..");

    @ArchTest
    static final ArchRule flatCodeIdentifiesKeysByTheirBytes = noClasses()
            .that()
            .resideInAnyPackage("..client.v3..", "..client.cluster", "io.e3fx.keyspace..")
            .and()
            .resideOutsideOfPackages("..v2..", "..tree..", "..keyspace.formats")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(
                    TreePath.class,
                    KeyNode.class,
                    KeyRow.class,
                    Subtree.class,
                    TreeSource.class,
                    Walk.class,
                    Watch.class,
                    Event.class);

    @ArchTest
    static final ArchRule keyspacePackagesHaveNoCycles =
            slices().matching("io.e3fx.keyspace.(*)..").should().beFreeOfCycles();

    /** Matches by simple name, because most of these classes are package-private. Includes nested classes. */
    private static DescribedPredicate<JavaClass> named(String names) {
        return DescribedPredicate.describe(names, type -> type.getName().matches(".*\\.(" + names + ")(\\$.*)?"));
    }

    /** Matches the calls of a method. Fails if the method does not exist, so that a rename cannot disable a rule. */
    private static DescribedPredicate<JavaMethodCall> method(Class<?> owner, String name) {
        assertThat(owner).hasDeclaredMethods(name);
        return DescribedPredicate.describe(
                owner.getSimpleName() + "." + name,
                call -> call.getTargetOwner().isEquivalentTo(owner)
                        && call.getName().equals(name));
    }
}
