package io.e3fx.app.session.requests;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * A bounded buffer of recent requests. Polls are frequent, so they are stored separately and never evict user actions.
 * Not thread-safe.
 */
public final class RequestRing {

    /** The maximum number of retained requests other than polls; enough for about an hour of intensive use. */
    static final int MAX_ACTIONS = 1000;

    /**
     * The maximum number of background polling requests to retain. A typical cluster gets this many in about half a
     * minute.
     */
    static final int MAX_POLLS = 300;

    /**
     * The maximum total length of the retained request bodies, excluding those of background polls. This much memory is
     * negligible on a desktop.
     */
    static final long MAX_BODY_CHARACTERS = 8L << 20;

    private final Deque<LoggedRequest> actions = new ArrayDeque<>();
    private final Deque<LoggedRequest> polls = new ArrayDeque<>();
    private long bodyCharacters;

    /** Adds the requests and evicts the oldest ones beyond the limits. */
    public void addAll(Collection<LoggedRequest> requests) {
        for (LoggedRequest request : requests) {
            if (request.origin() == LoggedRequest.Origin.POLL) {
                polls.addLast(request);
            } else {
                actions.addLast(request);
                bodyCharacters += request.bodyLength();
            }
        }
        while (polls.size() > MAX_POLLS) {
            polls.removeFirst();
        }
        while (actions.size() > MAX_ACTIONS || bodyCharacters > MAX_BODY_CHARACTERS) {
            bodyCharacters -= actions.removeFirst().bodyLength();
        }
    }

    public void clear() {
        actions.clear();
        polls.clear();
        bodyCharacters = 0;
    }

    /** Returns the retained requests except polls, newest first. */
    public List<LoggedRequest> actions() {
        return List.copyOf(actions.reversed());
    }

    /** Returns all retained requests, newest first. */
    public List<LoggedRequest> all() {
        List<LoggedRequest> all = new ArrayList<>(actions);
        all.addAll(polls);
        all.sort(Comparator.comparing(LoggedRequest::at).reversed());
        return all;
    }
}
