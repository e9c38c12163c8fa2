package io.e3fx.node.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitNotificationsTest {
    private final CommitNotifications notifications = new CommitNotifications();

    @Test
    void notificationIsDueIfCommitIndexStaysUnsentForTwoChecks() {
        assertThat(notifications.sample(7)).isTrue();
        assertThat(notifications.isDue(6)).isFalse();
        assertThat(notifications.sample(7)).isFalse();
        assertThat(notifications.isDue(6)).isTrue();
        notifications.markSent(7);
        assertThat(notifications.isDue(6)).isFalse();
    }

    @Test
    void sendsNoSeparateNotificationWhileAppendsCarryCommitIndex() {
        for (long index = 1; index < 10; index++) {
            assertThat(notifications.sample(index)).isTrue();
            notifications.markSent(index - 1);
            assertThat(notifications.isDue(0)).isFalse();
        }
    }

    @Test
    void urgentNotificationIsDueOnlyIfFollowerLacksCommitIndex() {
        notifications.makeDue(3);
        assertThat(notifications.isDue(2)).isTrue();
        assertThat(notifications.isDue(3)).isFalse();
    }
}
