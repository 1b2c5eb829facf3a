package dev.longhaul.links.embedded;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.regions.LossyStream;

/**
 * Toxic {@code tcp_loss}, which Toxiproxy lacks: packet loss as {@link LossyStream} models it. No byte is dropped.
 *
 * @param share of the packets that are lost, from 0 to below 1
 * @param ackShare of the acknowledgments that are lost on their way back, from 0 to below 1
 * @param rtt of the emulated link in milliseconds, which times acknowledgments and retransmissions
 */
record TcpLoss(double share, double ackShare, long rtt) implements Attributes {
    private static final long MILLISECOND = 1_000_000;

    @Override
    public Attributes merge(JsonFields fields) {
        return new TcpLoss(share(fields, "share", share), share(fields, "ack_share", ackShare),
                fields.number("rtt", rtt, 0, LONGEST));
    }

    private static double share(JsonFields fields, String name, double before) {
        double merged = fields.decimal(name, before);
        if (merged < 0 || merged >= 1) {
            throw ApiError.badBody(name + " is " + merged + ", but must be at least 0 and below 1");
        }
        return merged;
    }

    @Override
    public void write(ObjectNode json) {
        json.put("share", share).put("ack_share", ackShare).put("rtt", rtt);
    }

    @Override
    public Stage stage(Link link, SplitMix64 random) {
        Stage stage = new Retransmitter(link, new LossyStream<>(random::nextDouble));
        stage.update(this);
        return stage;
    }

    private static final class Retransmitter extends Stage {
        private final Link link;
        private final LossyStream<Item> stream;
        private Alarm.Timer timer;

        Retransmitter(Link link, LossyStream<Item> stream) {
            this.link = link;
            this.stream = stream;
        }

        @Override
        void accept(Item item) {
            if (stream.hold(item, item.size(), item.stamp)) {
                awaitFirst();
            } else {
                next.accept(item);
            }
        }

        @Override
        void update(Attributes attributes) {
            TcpLoss loss = (TcpLoss) attributes;
            stream.set(loss.share, loss.ackShare, loss.rtt * MILLISECOND);
            awaitFirst();
        }

        @Override
        void leave() {
            Alarm.cancel(timer);
            stream.drain().forEach(this::pass);
        }

        @Override
        void discard() {
            Alarm.cancel(timer);
            stream.drain().forEach(Item::drop);
        }

        private void awaitFirst() {
            Alarm.cancel(timer);
            if (stream.size() > 0) {
                timer = link.alarm().at(stream.due(), this::release);
            }
        }

        private void release() {
            long now = System.nanoTime();
            for (Item item = stream.poll(now); item != null; item = stream.poll(now)) {
                pass(item);
            }
            awaitFirst();
            link.flush();
        }

        /** The link's latency counts from the retransmission. */
        private void pass(Item item) {
            item.stamp = System.nanoTime();
            next.accept(item);
        }
    }
}
