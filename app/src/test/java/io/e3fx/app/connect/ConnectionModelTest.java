package io.e3fx.app.connect;

import static io.e3fx.app.ConnectionScreen.title;
import static io.e3fx.app.ui.FxExtension.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.e3fx.app.ConnectionScreen;
import io.e3fx.app.KitWindow;
import io.e3fx.app.connect.ConnectionOracle.Entry;
import io.e3fx.app.page.AppCommand;
import io.e3fx.client.ApiVersion;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Tab;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Uses connections and tabs at random, on three clusters of which two have equal IDs. After each step,
 * {@link ConnectionOracle} checks where writes and passwords have gone, and which tab is selected.
 *
 * <p>{@code -De3fx.connections.seed} and {@code -De3fx.connections.seeds} select other seeds. TLS, tunnels and local
 * clusters are not covered.
 *
 * <p>When you add a way to open or change a tab, add a step for it. That changes what every seed does, so check that
 * the default seeds still fail if {@code RemoteTab} reuses a password for another user, or lifts Read-only while an
 * edit is pending, and if {@code ClusterIdentity} ignores the stored ID.
 */
class ConnectionModelTest extends KitWindow {

    private static final int STEPS = 12;

    private static String themeSheet;

    private record Step(String name, int weight, Runnable action) {}

    private final List<ModelSite> sites = new ArrayList<>();
    private ModelUser user;
    private ConnectionOracle oracle;

    static LongStream seeds() {
        if (System.getProperty("e3fx.connections.seed") == null
                && System.getProperty("e3fx.connections.seeds") == null) {
            // Seed 3 detects a forgotten cluster ID, 5 a reused password, and 16 a pending edit that lifts Read-only.
            return LongStream.of(1, 2, 3, 4, 5, 16);
        }
        long first = Long.getLong("e3fx.connections.seed", 1);
        return LongStream.range(first, first + Long.getLong("e3fx.connections.seeds", 1));
    }

    /** Removes the style sheets, which would take much of a seed's time. */
    @Override
    public void beforeShowing(Stage stage) {
        wiring.theme().close();
        stage.getScene().getStylesheets().clear();
        themeSheet = Application.getUserAgentStylesheet();
        Application.setUserAgentStylesheet("data:text/css,.root%7B-fx-font-size:12px%7D");
    }

    @AfterAll
    static void restoreTheme() {
        onFx(Executors.callable(() -> Application.setUserAgentStylesheet(themeSheet)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void actionsReachOnlyTheClusterThatTheUserSees(long seed) {
        user = new ModelUser(this, sites, new SplittableRandom(seed));
        oracle = user.oracle;
        startClusters();
        try {
            run(new Step("start", 1, this::openTwins));
            for (int number = 0; number < STEPS; number++) {
                run(user.pick(steps()));
            }
            saveEverywhere();
            run(user.pick(stepsWithClosedTabs()));
            run(user.pick(steps()));
            run(user.pick(stepsWithClosedTabs()));
            saveEverywhere();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError("seed " + seed + ": " + failure.getMessage() + "\n" + user.steps(), failure);
        }
    }

    private void saveEverywhere() {
        run(new Step("release", 1, user::releaseAll));
        run(new Step("save in each tab", 1, this::saveInEachTab));
    }

    /** These come last, because they close the tabs in which the other steps meet. */
    private List<Step> stepsWithClosedTabs() {
        return List.of(
                new Step("type the address of a closed tab", 1, () -> withSaved(this::typeAddressOfClosed)),
                new Step("edit with the tab closed", 1, () -> withSaved(this::editClosed)),
                new Step("share the port", 1, () -> withSaved(this::sharePort)));
    }

    private List<Step> steps() {
        return Stream.of(
                        new Step("connect", 3, this::connectInDialog),
                        new Step("connect by address", 1, () -> connectByAddress(user.pick(sites))),
                        new Step("open", 1, () -> withSaved(this::openSaved)),
                        new Step("open slowly", 1, () -> withSaved(this::openSlowly)),
                        new Step("open from Recent", 2, this::openRecent),
                        new Step("edit", 4, () -> withSaved(entry -> change(editForm(entry)))),
                        new Step(
                                "change the user",
                                2,
                                () -> withSaved(each -> !each.user().isEmpty(), this::changeUser)),
                        new Step("move and unlock", 3, () -> withSaved(Entry::isReadOnly, this::moveAndUnlock)),
                        new Step("edit in the tab", 1, () -> inTab(this::editInTab)),
                        new Step("rename", 1, () -> withSaved(this::rename)),
                        new Step("delete", 1, () -> withSaved(this::delete)),
                        new Step("fill in from", 1, () -> withSaved(this::fillInFrom)),
                        new Step("sign in", 2, () -> inTab(_ -> signIn())),
                        new Step("rotate passwords", 1, this::rotatePasswords),
                        new Step("allow changes or lock", 3, this::toggleLock),
                        new Step("switch the keyspace", 1, () -> inTab(_ -> switchKeyspace())),
                        new Step("leave a draft", 4, () -> inTab(_ -> leaveDraft())),
                        new Step("save a value", 1, () -> inTab(_ -> saveValue())),
                        new Step("close", 1, () -> inTab(this::close)),
                        new Step("restart", 2, this::restartApp),
                        new Step("reuse the port", 2, () -> withSaved(this::reusePort)),
                        new Step("hold", 1, () -> hold(user.pick(sites))),
                        new Step("release", 1, user::releaseAll),
                        new Step("wait", 1, user::pause))
                .flatMap(step -> Collections.nCopies(step.weight(), step).stream())
                .toList();
    }

    private void run(Step step) {
        user.log(step.name() + ", with the tabs "
                + user.main().tabs().stream().map(ConnectionScreen::title).toList());
        step.action().run();
        user.respondAndCheck();
    }

    /** The twins advertise 0.0.0.0, as members in containers do, so the Connect dialog warns about them. */
    private void startClusters() {
        MemberFlags flags = user.oneIn(3) ? MemberFlags.DEFAULT : MemberFlags.DEFAULT.withoutV2();
        TestCluster staging = kit.cluster(2, flags);
        sites.add(new ModelSite("staging", staging, false));
        sites.add(new ModelSite("live", staging.twin(), user.oneIn(2)));
        sites.forEach(site -> site.cluster.members().forEach(member -> member.advertise("http://0.0.0.0:2379")));
        sites.add(new ModelSite("orders", kit.cluster(2, flags), true));
        sites.forEach(site -> user.log(site + " is at " + site.cluster.endpoints()));
    }

    /** Starts with a saved connection for each cluster, and with the tabs of the twins. */
    private void openTwins() {
        String connections = sites.stream().map(this::storeConnection).collect(Collectors.joining(","));
        String settings = "{\"version\":2,\"connections\":[" + connections + "]}";
        assertDoesNotThrow(() -> restart(() -> Files.writeString(home.resolve("settings.json"), settings)));
        oracle.select(user.main().home());
        openSaved(oracle.saved().getFirst());
        saveValue();
        assertThat(oracle.writeCount()).as("writes that the oracle has seen").isOne();
        openSaved(oracle.saved().get(1));
    }

    /** Returns the connection's JSON. Only the first one is certain to be writable. */
    private String storeConnection(ModelSite site) {
        int number = sites.indexOf(site) + 1;
        String url = site.cluster.url();
        Entry entry = new Entry("c" + number, url, site, site.needsLogin ? "root" : "", number > 1 && user.oneIn(2));
        boolean usesKeychain = site.needsLogin && !user.oneIn(3);
        if (usesKeychain) {
            keychain.store("root at " + url, site.login("root").password());
            oracle.enter(site.login("root"), site);
        }
        user.log("  " + entry + ", keychain=" + usesKeychain);
        oracle.save("", entry);
        return """
                {"name":"%s","addresses":"%s","user":"%s","readOnly":%s,"passwords":"%s"}""".formatted(entry.name(), url, entry.user(), entry.isReadOnly(), usesKeychain ? "keychain" : "asked");
    }

    private void openSaved(Entry entry) {
        user.select(user.main().home());
        user.log("  open " + entry.name());
        user.main().click("#connection-" + entry.name());
        oracle.open(entry, user.main().selected());
        user.respondAndCheck();
    }

    private void withSaved(Consumer<Entry> action) {
        withSaved(_ -> true, action);
    }

    private void withSaved(Predicate<Entry> filter, Consumer<Entry> action) {
        user.any(oracle.saved().stream().filter(filter).toList()).ifPresent(entry -> {
            user.select(user.main().home());
            user.log("  the connection " + entry.name());
            action.accept(entry);
        });
    }

    private void inTab(Consumer<Tab> action) {
        user.any(user.main().tabs()).ifPresent(tab -> {
            user.select(tab);
            action.accept(tab);
        });
    }

    /** The name may be that of a deleted connection whose tab is still open. */
    private String freeName() {
        List<String> taken = oracle.saved().stream().map(Entry::name).toList();
        return user.pick(IntStream.rangeClosed(1, taken.size() + 2)
                .mapToObj(number -> "c" + number)
                .filter(name -> !taken.contains(name))
                .toList());
    }

    private ModelConnectForm openForm() {
        user.select(user.main().home());
        user.main().click("#connections-add");
        return user.form();
    }

    private void enterSite(ModelConnectForm form, ModelSite site) {
        form.setSite(site);
        form.setUser(site.needsLogin ? user.pick(ModelSite.USERS) : "");
        form.typePassword();
    }

    private ModelSite otherSite(ModelConnectForm form) {
        ModelSite current = form.entry().site();
        return user.pick(sites.stream().filter(site -> !site.equals(current)).toList());
    }

    private void connectInDialog() {
        ModelConnectForm form = openForm();
        enterSite(form, user.pick(sites));
        form.useKeychain(!user.oneIn(3));
        form.setName(user.oneIn(3) ? freeName() : "");
        form.setReadOnly(user.oneIn(2));
        submit(form, "");
        saveValue();
    }

    private void submit(ModelConnectForm form, String oldName) {
        if (form.entry().name().isEmpty() || user.oneIn(3)) {
            user.connect(form, oldName, () -> reconsider(form));
        } else {
            user.save(form, oldName);
        }
        user.respondAndCheck();
    }

    private void reconsider(ModelConnectForm form) {
        if (user.oneIn(3)) {
            enterSite(form, otherSite(form));
        } else if (user.oneIn(2)) {
            form.setReadOnly(true);
        }
    }

    private void connectByAddress(ModelSite site) {
        user.select(user.main().home());
        user.log("  the address of " + site);
        user.main().enter("#address", site.cluster.url());
        user.main().click("#connect");
        oracle.open(oracle.typedAddress(site), user.main().selected());
    }

    /** The user does not wait for the cluster, and continues in another tab. */
    private void openSlowly(Entry entry) {
        user.main().tabs().stream()
                .filter(tab -> title(tab).equals(entry.name()))
                .forEach(this::close);
        hold(entry.site());
        openSaved(entry);
        inTab(_ -> signIn());
    }

    private void openRecent() {
        user.select(user.main().home());
        if (!user.main().has(".home-recent")) {
            ModelConnectForm form = openForm();
            form.setSite(sites.getFirst());
            form.setReadOnly(user.oneIn(2));
            submit(form, "");
        }
        user.select(user.main().home());
        List<Node> buttons = onFx(() -> user.main().usable(".home-recent .home-main .button").stream()
                .sorted(Comparator.comparing(Node::getAccessibleText))
                .toList());
        user.any(buttons).ifPresent(open -> {
            String label = onFx(open::getAccessibleText);
            Entry entry = oracle.recent(label.replaceAll(".*?(http://\\S*\\d).*", "$1"));
            user.log("  " + entry);
            driver.robot().interact(((Button) open)::fire);
            oracle.open(entry, user.main().selected());
            user.respondAndCheck();
            saveValue();
        });
    }

    private ModelConnectForm editForm(Entry entry) {
        if (!user.oneIn(4)) {
            openSaved(entry);
            user.select(user.main().home());
        }
        user.main().chooseInRow(entry.name(), "Edit\u2026");
        return user.form();
    }

    private void changeUser(Entry entry) {
        ModelConnectForm form = editForm(entry);
        form.setUser(entry.user().equals("root") ? "ada" : "root");
        submit(form, entry.name());
    }

    /** The tab stays on its old cluster if the user then cancels the password prompt. */
    private void moveAndUnlock(Entry entry) {
        ModelConnectForm form = editForm(entry);
        form.setSite(otherSite(form));
        form.setUser(user.pick(ModelSite.USERS));
        form.setReadOnly(false);
        user.save(form, entry.name());
        user.respondAndCheck();
        saveInTabsOf(List.of(entry.site()));
    }

    private void editInTab(Tab tab) {
        driver.choose(AppCommand.CLUSTER_PAGE);
        user.pause();
        user.respondAndCheck();
        if (tab.equals(user.main().selected()) && user.main().has("#edit-connection")) {
            user.main().click("#edit-connection");
            change(user.form());
        }
    }

    private void change(ModelConnectForm form) {
        Entry old = form.entry();
        user.pick(List.<Runnable>of(
                        () -> {},
                        () -> form.setSite(otherSite(form)),
                        () -> enterSite(form, otherSite(form)),
                        form::addMemberAddress))
                .run();
        form.setReadOnly(user.oneIn(2));
        submit(form, old.name());
        saveInTabsOf(List.of(old.site(), user.pick(sites)));
    }

    private void rename(Entry entry) {
        user.main().chooseInRow(entry.name(), "Edit\u2026");
        user.form().setName(freeName());
        user.save(user.form(), entry.name());
    }

    private void delete(Entry entry) {
        user.main().chooseInRow(entry.name(), "Delete");
        oracle.delete(entry.name());
    }

    private void fillInFrom(Entry source) {
        ModelConnectForm form = openForm();
        form.dialog().choose("#connect-fill", source.name());
        form.setName(freeName());
        form.setSite(otherSite(form));
        submit(form, "");
    }

    private void signIn() {
        driver.open("access");
        if (user.main().has("#accounts-SIGN_IN")) {
            user.main().click("#accounts-SIGN_IN");
            user.respondAndCheck();
            saveValue();
        }
    }

    /** A tab asks to sign in within a second of a rejected request. */
    private void rotatePasswords() {
        ModelSite site =
                user.pick(sites.stream().filter(each -> each.needsLogin).toList());
        user.log("  of " + site);
        site.rotatePasswords();
        saveInTabsOf(List.of(site));
        user.pause();
    }

    private void toggleLock() {
        user.any(user.main().tabs().stream().filter(oracle::isReadOnly).toList())
                .ifPresent(user::select);
        if (user.main().has("#read-only")) {
            user.log("  Allow changes");
            user.main().click("#read-only");
            user.topmost().click("#allow-writing");
            oracle.allowChanges(user.main().selected(), true);
            saveValue();
        }
        if (user.oneIn(2) && user.main().has("#changes-allowed")) {
            user.log("  lock");
            user.main().click("#changes-allowed");
            user.topmost().click("#forbid-writing");
            oracle.allowChanges(user.main().selected(), false);
            saveValue();
        }
    }

    private void switchKeyspace() {
        if (user.main().has("#api-v2")) {
            driver.choose(AppCommand.OTHER_API);
            saveValue();
        }
    }

    private void leaveDraft() {
        if (user.openKey()) {
            user.typeValue();
        }
    }

    /** Saves the selected tab's draft, or a new value if there is none. Also tries that in a read-only tab. */
    private void saveValue() {
        if (driver.hasWorkspace() && user.openKey()) {
            if (!user.main().has("#save")) {
                user.typeValue();
            }
            user.pressSave();
        }
        user.respondAndCheck();
    }

    private void saveInEachTab() {
        saveInTabsOf(sites);
    }

    private void saveInTabsOf(List<ModelSite> wanted) {
        for (Tab tab : user.main().tabs()) {
            if (wanted.contains(oracle.site(tab))) {
                user.select(tab);
                saveValue();
            }
        }
    }

    private void close(Tab tab) {
        boolean wasSelected = tab.equals(user.main().selected());
        user.main().close(tab);
        if (wasSelected) {
            oracle.select(user.main().selected());
        }
    }

    /** For one step, a cluster with another ID has the addresses of a connection that has been open. */
    private void reusePort(Entry entry) {
        user.releaseAll();
        user.respondAndCheck();
        openSaved(entry);
        Tab own = user.main().selected();
        if (!isLive(entry)) {
            return;
        }
        // An unnamed tab, or a connection that has never opened, accepts any cluster.
        user.main().tabs().stream()
                .filter(tab -> !tab.equals(own) && oracle.leadsTo(tab, entry.site()))
                .forEach(this::close);
        // Without v2, only gRPC reveals the ID.
        boolean hasV2 = driver.isLive(ApiVersion.V2);
        TestCluster stranger = kit.cluster(2, hasV2 ? MemberFlags.DEFAULT : MemberFlags.DEFAULT.withoutV2());
        stranger.put(ModelSite.KEY, "ten");
        if (hasV2) {
            stranger.putV2(ModelSite.KEY, "ten");
        }
        List<SentRequest> requests = new ArrayList<>();
        entry.site().replaceWith(stranger, () -> {
            user.pause();
            user.respondAndCheck();
            driver.expect("the other cluster", () -> driver.shows("Switch to that cluster"));
            requests.addAll(stranger.traffic().takeRequests());
            user.pause();
            run(user.pick(List.of(
                    new Step("  switch the keyspace", 1, this::switchKeyspace),
                    new Step("  restart", 1, this::restartApp),
                    new Step("  reopen", 1, () -> {
                        close(own);
                        openSaved(entry);
                    }))));
            saveInTabsOf(List.of(entry.site()));
        });
        List<SentRequest> sinceKnown = stranger.traffic().takeRequests();
        assertThat(sinceKnown)
                .filteredOn(request -> request.login().isPresent())
                .as("passwords, on any protocol, to a cluster that is known to be another")
                .isEmpty();
        requests.addAll(sinceKnown);
        assertThat(requests)
                .filteredOn(
                        request -> request.isWrite() || request.message().orElse(null) instanceof AuthenticateRequest)
                .as("writes and v3 logins to the other cluster")
                .isEmpty();
        user.pause();
    }

    private void closeTabsOf(ModelSite site) {
        user.releaseAll();
        user.respondAndCheck();
        user.main().tabs().stream().filter(tab -> oracle.leadsTo(tab, site)).forEach(this::close);
        user.select(user.main().home());
    }

    private void typeAddressOfClosed(Entry entry) {
        closeTabsOf(entry.site());
        connectByAddress(entry.site());
        user.respondAndCheck();
        saveValue();
    }

    private void editClosed(Entry entry) {
        openSaved(entry);
        if (driver.hasWorkspace()) {
            leaveDraft();
        }
        closeTabsOf(entry.site());
        user.main().chooseInRow(entry.name(), "Edit\u2026");
        change(user.form());
        withSaved(each -> each.name().equals(entry.name()), this::openSaved);
        saveValue();
    }

    /** The connection is marked as production and closed. Then another cluster is opened at its address. */
    private void sharePort(Entry entry) {
        closeTabsOf(entry.site());
        openSaved(entry);
        if (!isLive(entry)) {
            return;
        }
        if (!isMarked()) {
            driver.choose(AppCommand.PRODUCTION);
        }
        leaveDraft();
        closeTabsOf(entry.site());
        TestCluster stranger = kit.cluster(2);
        stranger.put(ModelSite.KEY, "ten");
        stranger.http("PUT", "/v2/keys" + ModelSite.KEY + "?value=ten", "");
        entry.site().replaceWith(stranger, () -> visit(entry.site()));
        user.pause();
        user.respondAndCheck();
        openSaved(entry);
        if (isLive(entry)) {
            assertThat(isMarked()).as("the mark after the port has returned").isTrue();
            driver.choose(AppCommand.PRODUCTION);
        }
    }

    /** The oracle takes an address for its site, so it must not see this tab. */
    private void visit(ModelSite replaced) {
        user.main().enter("#address", replaced.cluster.url());
        user.main().click("#connect");
        Tab visitor = user.main().selected();
        assertThat(user.openKey()).as("the other cluster's key is open").isTrue();
        assertThat(user.main().value()).as("the other cluster's value").contains("ten");
        assertThat(isMarked()).as("the other cluster has the mark").isFalse();
        if (user.main().has("#production-decline") && user.oneIn(2)) {
            user.log("  Not production");
            user.main().click("#production-decline");
        }
        user.main().close(visitor);
        oracle.select(user.main().selected());
    }

    private boolean isLive(Entry entry) {
        return title(user.main().selected()).equals(entry.name()) && driver.shows("Live");
    }

    private boolean isMarked() {
        return driver.workspace().getPseudoClassStates().contains(PseudoClass.getPseudoClass("production"));
    }

    private void hold(ModelSite site) {
        user.log("  hold " + site);
        site.hold();
    }

    private void restartApp() {
        if (!user.oneIn(3)) {
            inTab(_ -> leaveDraft());
            user.respondAndCheck();
        }
        String lastUsed = title(user.main().selected());
        assertDoesNotThrow(() -> restart(() -> {}));
        if (oracle.restart(user.main().home()) && driver.dialogs().isEmpty()) {
            assertThat(title(user.main().selected()))
                    .as("the tab after a restart")
                    .isEqualTo(lastUsed);
        }
        user.respondAndCheck();
        saveInEachTab();
    }
}
