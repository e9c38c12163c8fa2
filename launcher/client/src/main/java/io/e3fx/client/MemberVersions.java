package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The etcd versions behind each address. An address may lead to several members, whose versions differ during an
 * upgrade, so every member that has responded there counts. Thread-safe.
 */
public final class MemberVersions {
    private final Map<Long, String> versions = new HashMap<>();
    private final Map<Endpoint, Set<Long>> members = new HashMap<>();
    private final Set<Endpoint> asked = new HashSet<>();
    private final Set<Endpoint> denied = new HashSet<>();

    /** Records any response. A member whose version is unknown makes the address worth asking again. */
    public synchronized void responded(Endpoint address, long memberId) {
        boolean isNew = members.computeIfAbsent(address.toAnyMember(), _ -> new HashSet<>())
                .add(memberId);
        if (isNew && !versions.containsKey(memberId) && !denied.contains(address.toAnyMember())) {
            asked.remove(address.toAnyMember());
        }
    }

    /** Records a Status response. */
    public synchronized void reported(Endpoint address, long memberId, String version) {
        versions.put(memberId, version);
        denied.remove(address.toAnyMember());
        responded(address, memberId);
        asked.add(address.toAnyMember());
    }

    /** Records that Status was rejected, so that it is not requested before every read. */
    public synchronized void withheld(Endpoint address) {
        asked.add(address.toAnyMember());
    }

    /** Records that etcd has denied Status to the user, which only late releases do. */
    public synchronized void denied(Endpoint address) {
        withheld(address);
        denied.add(address.toAnyMember());
    }

    /** Records a lost connection. The next one may reach another release. */
    public synchronized void lost(Endpoint address) {
        denied.remove(address.toAnyMember());
        asked.remove(address.toAnyMember());
    }

    public synchronized boolean needsStatus(Endpoint address) {
        return !asked.contains(address.toAnyMember());
    }

    /** Whether all members that have responded at the address are known to have the fix. */
    public synchronized boolean isFixedAt(Endpoint address, EtcdDefect defect) {
        Set<Long> ids = members.getOrDefault(address.toAnyMember(), Set.of());
        // A denial names no member, so it proves nothing at an address that leads to several.
        if (ids.size() <= 1 && denied.contains(address.toAnyMember())) {
            return defect.isFixedIfStatusIsDenied()
                    && ids.stream()
                            .filter(versions::containsKey)
                            .map(versions::get)
                            .allMatch(defect::isFixedIn);
        }
        return !ids.isEmpty() && ids.stream().allMatch(id -> defect.isFixedIn(versions.getOrDefault(id, "")));
    }
}
