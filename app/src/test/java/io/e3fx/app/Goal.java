package io.e3fx.app;

/**
 * The limits that the benchmarks enforce through {@link GoalChecks}. Each is a count, a size, or a ratio to a reference in
 * the same run, so that it does not depend on the machine's speed. A step is the time that {@link MinimalProgram} takes to show the
 * next key.
 *
 * <p>We aim for stalls below 100 ms, or 300 ms while loading, which are 25 and 75 steps on two cores of a 2 GHz Xeon.
 * Where we miss an aim or only just meet it, the limit is 1.3 to 1.6 times the worst result there. Lower it when you
 * fix the cause. A step varies from 3 to 6 ms between runs, so limits in steps catch only large regressions.
 */
public enum Goal {
    VALUE_OPENING_STALL(50, "stall while a value of 1 MiB opens, in steps"),
    VALUE_STALL(100, "stall while scrolling, typing or searching in that value, in steps"),
    JSON_OPENING(75, "opening 1 MiB of one-line JSON formatted, in steps"),
    JSON_COMPARISON(230, "comparing two versions of that JSON, in steps"),
    ARRAY_COMPARISON(75, "CPU time of comparing two arrays of 10,000 changed elements, in steps"),
    TREE_LOADING_STALL(290, "stall while only the tree loads up to a million keys, in steps"),
    TREE_STALL(100, "stall of that tree while scrolling, selecting or at 1,000 events/s, in steps"),
    FIRST_TAB_STALL(1100, "stall while the first cluster tab opens, in steps"),
    WINDOW_LOADING_STALL(350, "stall while the app loads 100,000 keys, in steps"),
    WINDOW_SCROLLING_STALL(60, "stall while scrolling through those keys, in steps"),
    WINDOW_EVENTS_STALL(160, "stall of the app at up to 1,000 events/s, in steps"),
    ACTIVITY_STALL(100, "stall of the Activity page at 5,000 events/s, in steps"),
    NEXT_KEY_FRAME(12, "CPU time of the longest frame after Down, in steps"),
    HOLDING_DOWN(12, "CPU time per frame while Down is held, in steps"),
    NEXT_KEY_NODES(5, "nodes that the next key adds to the scene"),
    FIRST_ROWS(2.7, "first rows of a million keys, relative to etcdctl"),
    FIRST_MATCH(5, "first match of a path among a million keys, relative to etcdctl"),
    SORTING(3.9, "reading 10,000 rows and sorting them by a JSON field, relative to etcdctl"),
    CLOSED_TABS(30, "megabytes of heap that 20 closed tabs leave behind"),
    MILLION_KEYS_PEAK(
            840, "resident MiB at the peak of browsing a million keys, previewing their delete and exporting them"),
    UNDO_PEAK(740, "resident MiB at the peak of deleting 100,000 keys and undoing that"),
    UNTOUCHED_MEMORY(440, "resident MiB of an app that has been untouched for 30 minutes"),
    UNTOUCHED_GROWTH(1.1, "that memory, relative to that after its first minute"),
    IDLE_MEMORY(1.6, "idle memory after three saves of 1 MiB, relative to that after connecting"),
    IDLE_REQUESTS(60, "requests per minute of a minimized tab with three members"),
    IDLE_CPU(1.2, "CPU time of a minimized app, relative to an idle etcd member"),
    IDLE_LOCAL_CPU(4, "CPU time of a visible app and its local cluster, relative to three idle etcd members"),
    IDLE_MEMBER_MEMORY(105, "mebibytes of private memory of an idle member"),
    IDLE_TRAFFIC(60, "kilobytes per minute that a visible tab receives from one of our members"),
    IDLE_ETCD_TRAFFIC(130, "kilobytes per minute that a visible tab receives from one etcd member"),
    PUTS_DURING_DELETE(1, "p99 of puts during a delete in batches, relative to etcd deleting 100,000 keys at once"),
    RECOVERY(3.9, "recovering a database of 1 GB, relative to etcd's restore and start"),
    KUBERNETES_EXPORT(2, "exporting one of 1,000 Kubernetes namespaces from a backup, relative to e3fx du");

    private final double limit;
    private final String description;

    Goal(double limit, String description) {
        this.limit = limit;
        this.description = description;
    }

    double limit() {
        return limit;
    }

    String description() {
        return description;
    }

    public boolean isMetBy(double figure) {
        return figure <= limit;
    }
}
