package dev.longhaul.node;

import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.ServerId;

/** Messages of the Raft core, and operations that followers forward to the leader. */
final class RaftMail implements PeerMail {
    private final ServerId id;
    private final Inbox inbox;
    private final Peers peers;
    private final Newcomer newcomer;

    RaftMail(ServerId id, Inbox inbox, Peers peers, Newcomer newcomer) {
        this.id = id;
        this.inbox = inbox;
        this.peers = peers;
        this.newcomer = newcomer;
    }

    @Override
    public void take(ServerId from, Frame frame) {
        if (frame instanceof Frame.Raft raft) {
            newcomer.heard(raft.message());
            inbox.offer(new Work.Received(new Envelope(from, id, raft.message())));
        } else if (frame instanceof Frame.Forward forward) {
            forward(from, forward);
        } else if (frame instanceof Frame.ForwardReply reply) {
            inbox.offer(new Work.Forwarded(from, reply.number(), reply.answer()));
        } else {
            throw new BadFrame("not of Raft");
        }
    }

    @Override
    public void connected(ServerId from) {
        inbox.offer(new Work.Connected(from));
    }

    private void forward(ServerId asker, Frame.Forward forward) {
        ClientCall call = new ClientCall(forward.operation(), false, System.nanoTime() + Submitter.LONGEST_TIMEOUT,
                answer -> peers.send(asker, new Frame.ForwardReply(forward.number(), answer)));
        if (!inbox.offer(new Work.Call(call))) {
            call.answer(Outcome.Busy.INSTANCE);
        }
    }
}
