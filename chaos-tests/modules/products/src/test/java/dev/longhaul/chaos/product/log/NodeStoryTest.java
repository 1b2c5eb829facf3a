package dev.longhaul.chaos.product.log;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.chaos.cluster.Watch.Event;
import dev.longhaul.chaos.cluster.Watch.Told;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.ActiveChanged;
import dev.longhaul.results.record.RunEvent.LeaderChanged;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class NodeStoryTest {
    private final List<RunEvent> events = new ArrayList<>();
    private final Leaderships leaderships = new Leaderships();

    private NodeStory story(int node) {
        return new NodeStory(node, leaderships, new Told() {
            @Override
            public void answered(long at) {
                throw new AssertionError("no story answers");
            }

            @Override
            public void clock(long offset, long error) {
                throw new AssertionError("no story has a clock");
            }

            @Override
            public void event(long at, Event event) {
                events.add(event.line(at, "c", "", node));
            }
        });
    }

    private static Sign role(Role role, long term, int node) {
        return new Sign(0, 0, Optional.of(role), term == 0 ? OptionalLong.empty() : OptionalLong.of(term),
                role == Role.Leader ? Optional.of(node) : Optional.empty(), Optional.empty(), false, false);
    }

    @Test
    void aLeaderRecognisesItselfAndNobodyAfterItsEnd() {
        NodeStory story = story(1);

        story.logged(role(Role.Leader, 4, 1), 10);
        story.logged(role(Role.Follower, 0, 1), 20);

        assertEquals(List.of(new RoleChanged(10, "c", "", 1, Role.Leader, 4), new LeaderChanged(10, "c", "", 1, 1, 4),
                new RoleChanged(20, "c", "", 1, Role.Follower, 4), new LeaderChanged(20, "c", "", 1, -1, 4)), events);
    }

    @Test
    void aPollThatNamesALaterWinnerEndsTheRoleOfALeader() {
        NodeStory old = story(0);
        old.logged(role(Role.Leader, 1, 0), 10);
        story(1).logged(role(Role.Leader, 2, 1), 20);
        events.clear();
        old.polled(1, 30);
        assertEquals(new RoleChanged(30, "c", "", 0, Role.Follower, 2), events.get(0));
        assertEquals(1, old.present().leader());
    }

    @Test
    void aFollowerThatEntersTheNextTermOfItsLeaderStillFollowsIt() {
        NodeStory leader = story(1);
        NodeStory follower = story(0);
        leader.logged(role(Role.Leader, 4, 1), 10);
        follower.polled(1, 20);
        leader.logged(role(Role.Leader, 5, 1), 30);
        follower.logged(role(Role.Follower, 5, 0), 40);
        follower.logged(role(Role.Follower, 6, 0), 50);

        assertEquals(new NodeStory.Present(false, 6, 1, 5), follower.present());
    }

    @Test
    void aPollThatNamesALeaderCountsInTheTermThatItsLogHas() {
        story(1).logged(role(Role.Leader, 4, 1), 10);
        events.clear();
        NodeStory follower = story(0);

        follower.polled(1, 30);
        follower.polled(1, 55);

        assertEquals(List.of(new LeaderChanged(30, "c", "", 0, 1, 4)), events, "the second is no news");
    }

    @Test
    void aNodeThatLedBrieflyInACountedTermFollowsTheEarlierLeaderAgain() {
        story(1).logged(role(Role.Leader, Sign.NEXT, 1), 10);
        NodeStory returned = story(0);
        returned.logged(role(Role.Leader, Sign.NEXT, 0), 20);
        returned.logged(role(Role.Follower, 0, 0), 30);
        events.clear();

        returned.polled(1, 40);

        assertEquals(List.of(new LeaderChanged(40, "c", "", 0, 1, 1)), events);
    }

    @Test
    void aLeaderIsActiveLaterThanItLeadsAndEachChangeIsToldOnce() {
        NodeStory story = story(1);
        story.logged(role(Role.Leader, 4, 1), 10);
        events.clear();

        story.logged(active(true), 40);
        story.logged(active(true), 50);
        story.logged(active(false), 90);

        assertEquals(List.of(new ActiveChanged(40, "c", "", 1, true), new ActiveChanged(90, "c", "", 1, false)),
                events);
    }

    private static Sign active(boolean now) {
        return new Sign(0, 0, Optional.empty(), OptionalLong.empty(), Optional.empty(), Optional.of(now), false, false);
    }

    @Test
    void aTermThatNobodyCountsIsOneMoreThanAnyBefore() {
        Sign next = new Sign(0, 0, Optional.of(Role.Leader), OptionalLong.of(Sign.NEXT), Optional.of(1),
                Optional.empty(), false, false);
        story(1).logged(next, 10);
        story(2).logged(next, 20);

        assertEquals(List.of(1L, 2L), events.stream().filter(RoleChanged.class::isInstance)
                .map(event -> ((RoleChanged) event).term()).toList());
    }

    @Test
    void noPollMakesANodeALeader() {
        leaderships.won(0, 3);

        story(0).polled(0, 30);

        assertEquals(List.of(), events);
    }

    @Test
    void aLeaderWhoseLogHasNotBeenReadIsNotBelievedYet() {
        story(0).polled(2, 30);

        assertEquals(List.of(), events);
    }

    @Test
    void whoFollowsANewLeaderIsNotTalkedBackToADeadOne() {
        story(1).logged(role(Role.Leader, 4, 1), 10);
        story(2).logged(role(Role.Leader, 5, 2), 20);
        events.clear();
        NodeStory follower = story(0);
        follower.polled(2, 30);

        follower.polled(1, 55);

        assertEquals(List.of(new LeaderChanged(30, "c", "", 0, 2, 5)), events);
    }

    @Test
    void aNodeThatStartsAgainIsInTheTermOfItsEarlierLife() {
        story(1).logged(role(Role.Candidate, 4, 1), 10);
        events.clear();

        story(1).logged(role(Role.Follower, 0, 1), 90);

        assertEquals(List.of(new RoleChanged(90, "c", "", 1, Role.Follower, 4)), events);
    }

    @Test
    void onlyANodeThatHasYetToFollowTheLatestLeaderIsPolled() {
        NodeStory follower = story(0);
        NodeStory leader = story(1);
        assertEquals(false, follower.needsPoll());

        leader.logged(role(Role.Leader, 4, 1), 10);
        assertEquals(List.of(true, false), List.of(follower.needsPoll(), leader.needsPoll()));

        follower.polled(1, 20);
        assertEquals(false, follower.needsPoll());

        leader.logged(role(Role.Leader, 5, 1), 30);
        assertEquals(true, follower.needsPoll());
    }

    @Test
    void aPollWaitsUntilAnotherNodeLogsItsElection() throws Exception {
        NodeStory follower = story(0);
        FutureTask<Boolean> poll = new FutureTask<>(() -> {
            follower.awaitNeedForPoll();
            return follower.needsPoll();
        });
        Thread polling = Thread.ofPlatform().daemon().start(poll);
        await().until(() -> polling.getState() == Thread.State.WAITING);

        story(1).logged(role(Role.Candidate, 4, 1), 10);
        story(1).logged(role(Role.Leader, 4, 1), 20);

        await().until(poll::isDone);
        assertEquals(true, poll.get());
    }
}
