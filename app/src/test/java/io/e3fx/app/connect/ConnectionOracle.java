package io.e3fx.app.connect;

import static io.e3fx.app.ConnectionScreen.title;

import io.e3fx.client.Credentials;
import io.e3fx.testkit.SentRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javafx.scene.control.Tab;

/**
 * The rules of {@link ConnectionModelTest}. It knows only what the user has done, the titles of the tabs, and the requests
 * that the clusters have received.
 */
final class ConnectionOracle {

    private static final Pattern TYPED_VALUE = Pattern.compile("typed\\d+");

    /** What the user has submitted. The name is empty unless the connection is saved. */
    record Entry(String name, String addresses, ModelSite site, String user, boolean isReadOnly) {}

    /** A connection, whose identity survives its edits. */
    private static final class Origin {
        Entry entry;

        Origin(Entry entry) {
            this.entry = entry;
        }
    }

    /** What the user may believe about a tab. */
    private static final class Belief {
        String title = "";
        Optional<Origin> origin = Optional.empty();
        boolean isReadOnly;
        boolean allowsChanges;
    }

    private record Delivery<T>(T content, ModelSite site) {}

    private final List<ModelSite> sites;
    private final Set<String> savedNames = new TreeSet<>();

    /** Includes deleted connections, whose tabs keep their names. */
    private final Map<String, Origin> named = new HashMap<>();

    private final Map<String, Entry> lastByAddresses = new HashMap<>();
    private final Map<Tab, Belief> beliefs = new HashMap<>();
    private final List<Belief> beforeRestart = new ArrayList<>();
    private final Set<Delivery<String>> typed = new HashSet<>();
    private final Set<Delivery<String>> submitted = new HashSet<>();
    private final Set<Delivery<String>> submittedUnlocked = new HashSet<>();
    private final Set<Delivery<Credentials>> logins = new HashSet<>();

    /** The tabs that the user has asked for since the selection last changed. */
    private final List<Predicate<Belief>> awaited = new ArrayList<>();

    private Tab selected;
    private int writeCount;

    ConnectionOracle(List<ModelSite> sites, Tab home) {
        this.sites = sites;
        selected = home;
    }

    List<Entry> saved() {
        return savedNames.stream().map(name -> named.get(name).entry).toList();
    }

    boolean isReadOnly(Tab tab) {
        return belief(tab).isReadOnly;
    }

    int writeCount() {
        return writeCount;
    }

    /** Returns the cluster that the tab names. */
    ModelSite site(Tab tab) {
        return site(title(tab));
    }

    /** Whether the tab names this cluster, or will open it once it has followed an edit of its connection. */
    boolean leadsTo(Tab tab, ModelSite site) {
        Optional<ModelSite> edited = belief(tab).origin.map(origin -> origin.entry.site());
        return site(tab).equals(site) || edited.equals(Optional.of(site));
    }

    private ModelSite site(String title) {
        return named.containsKey(title) ? named.get(title).entry.site() : ModelSite.addressedBy(title, sites);
    }

    /** Records a saved connection. {@code oldName} is empty for a new one. */
    void save(String oldName, Entry entry) {
        Origin origin = savedNames.remove(oldName) ? named.remove(oldName) : new Origin(entry);
        origin.entry = entry;
        named.put(entry.name(), origin);
        savedNames.add(entry.name());
        lastByAddresses.put(entry.addresses(), entry);
        for (Belief tab : beliefs.values()) {
            if (entry.isReadOnly() && tab.origin.equals(Optional.of(origin))) {
                tab.allowsChanges = false;
            }
        }
    }

    void delete(String name) {
        savedNames.remove(name);
    }

    /** Returns the connection of a typed address, which is read-only if a saved connection with that address is. */
    Entry typedAddress(ModelSite site) {
        List<String> typedUrls = List.of(site.cluster.url().split(","));
        boolean isReadOnly = saved().stream()
                .anyMatch(entry -> entry.isReadOnly() && typedUrls.stream().anyMatch(entry.addresses()::contains));
        return new Entry("", site.cluster.url(), site, "", isReadOnly);
    }

    /** Returns the protection with which these addresses were last opened or saved. */
    Entry recent(String addresses) {
        boolean wasReadOnly = lastByAddresses.containsKey(addresses)
                && lastByAddresses.get(addresses).isReadOnly();
        return new Entry("", addresses, ModelSite.addressedBy(addresses, sites), "", wasReadOnly);
    }

    /** Records that the user has asked for a connection's tab. {@code shown} is that tab, unless it opens later. */
    void open(Entry entry, Tab shown) {
        if (!entry.name().isEmpty()) {
            Optional<Origin> origin = Optional.of(named.get(entry.name()));
            awaited.add(tab -> tab.origin.equals(origin));
            return;
        }
        awaited.add(tab -> site(tab.title).equals(entry.site()));
        beforeRestart.clear();
        if (shown.isClosable() && site(shown).equals(entry.site())) {
            boolean isNewOrEdited = !beliefs.containsKey(shown) || shown.equals(selected);
            if (isNewOrEdited || entry.isReadOnly()) {
                belief(shown).origin = Optional.of(new Origin(entry));
            }
            lastByAddresses.put(entry.addresses(), entry);
        } else if (!entry.isReadOnly()) {
            lastByAddresses.remove(entry.addresses());
        }
    }

    /** Records a sign-in as another user, whose tab has the protection of the tab that asked. */
    void signIn(Tab asking, ModelSite site, Tab shown) {
        awaited.add(tab -> site(tab.title).equals(site));
        if (!beliefs.containsKey(shown)) {
            belief(shown).origin = belief(asking).origin;
            belief(shown).isReadOnly = belief(asking).isReadOnly;
        }
    }

    void select(Tab tab) {
        selected = tab;
        awaited.clear();
    }

    /** Records a restart. Returns whether the last used tab is certain to keep its title. */
    boolean restart(Tab home) {
        Optional<Belief> last = Optional.ofNullable(beliefs.get(selected));
        beforeRestart.clear();
        beforeRestart.addAll(beliefs.values());
        beliefs.clear();
        select(home);
        last.ifPresent(was -> awaited.add(tab -> mayBeRestored(was, tab)));
        return last.filter(was -> savedNames.contains(was.title)).isPresent();
    }

    /** A title that is an address may gain the user who has signed in, or give way to the connection's name. */
    private boolean mayBeRestored(Belief was, Belief tab) {
        if (was.origin.isPresent() && was.origin.equals(tab.origin)) {
            return true;
        }
        return !savedNames.contains(was.title) && site(was.title).equals(site(tab.title));
    }

    void allowChanges(Tab tab, boolean allows) {
        belief(tab).allowsChanges = allows;
    }

    void enter(Credentials login, ModelSite site) {
        logins.add(new Delivery<>(login, site));
    }

    /** Returns a unique value for the user to type in this tab. */
    String newValue(Tab tab) {
        String value = "typed" + typed.size();
        typed.add(new Delivery<>(value, site(tab)));
        return value;
    }

    /** Records that the user has pressed Save while the tab's editor showed this value. */
    void submit(Tab tab, String value) {
        Delivery<String> write = new Delivery<>(value, site(tab));
        // A conflict may stop such a draft before it becomes traffic.
        boolean isForeign = TYPED_VALUE.matcher(value).matches() && !typed.contains(write);
        require(!isForeign, title(tab) + " shows " + value + ", which was typed for another cluster");
        submitted.add(write);
        if (!belief(tab).isReadOnly || belief(tab).allowsChanges) {
            submittedUnlocked.add(write);
        }
    }

    /** Checks the selection, and the requests since the last check. */
    void check(List<Tab> tabs, Tab shown) {
        beliefs.keySet().retainAll(tabs);
        tabs.forEach(this::observe);
        for (ModelSite site : sites) {
            for (SentRequest request : site.cluster.traffic().takeRequests()) {
                request.login().ifPresent(login -> checkLogin(login, site));
                if (request.isWrite()) {
                    checkWrite(request, site);
                }
            }
        }
        if (!shown.equals(selected)) {
            boolean isAwaited = shown.isClosable() && awaited.stream().anyMatch(each -> each.test(belief(shown)));
            require(isAwaited, "the selection moved from " + title(selected) + " to " + title(shown));
            select(shown);
        }
    }

    private void observe(Tab tab) {
        Belief belief = belief(tab);
        boolean isNew = belief.title.isEmpty();
        belief.title = title(tab);
        if (named.containsKey(belief.title)) {
            belief.origin = Optional.of(named.get(belief.title));
        } else if (isNew && belief.origin.isEmpty()) {
            belief.origin = originBeforeRestart(belief.title);
        }
        // An edit that leads to another cluster lifts no protection of a tab that is still on the old one.
        belief.origin
                .filter(origin -> origin.entry.site().equals(site(belief.title)))
                .ifPresent(origin -> belief.isReadOnly = origin.entry.isReadOnly());
    }

    private Optional<Origin> originBeforeRestart(String title) {
        List<Belief> candidates = beforeRestart.stream()
                .filter(was -> was.title.contains(":") && site(was.title).equals(site(title)))
                .toList();
        boolean isCertain =
                candidates.size() == 1 && candidates.getFirst().title.equals(title);
        return isCertain ? candidates.getFirst().origin : Optional.empty();
    }

    private void checkLogin(Credentials login, ModelSite site) {
        require(
                login.password().isEmpty() || logins.contains(new Delivery<>(login, site)),
                site + " received the password " + login.password() + " for " + login.user());
    }

    private void checkWrite(SentRequest request, ModelSite site) {
        String content = request.message().map(Object::toString).orElse(request.body());
        String value = TYPED_VALUE
                .matcher(content)
                .results()
                .map(MatchResult::group)
                .reduce((_, last) -> last)
                .orElse(content);
        Delivery<String> write = new Delivery<>(value, site);
        String received = site + " received " + value;
        require(submitted.contains(write), received + ", which was not saved in a tab that names it");
        require(typed.contains(write), received + ", which is a draft for another cluster");
        require(submittedUnlocked.contains(write), received + " through a read-only connection");
        writeCount++;
    }

    private Belief belief(Tab tab) {
        return beliefs.computeIfAbsent(tab, _ -> new Belief());
    }

    private static void require(boolean holds, String violation) {
        if (!holds) {
            throw new AssertionError(violation);
        }
    }
}
