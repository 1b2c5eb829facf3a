package dev.longhaul.chaos.tool.published;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.simulation.Workers;
import dev.longhaul.chaos.tool.published.Electorate.Outcome;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;

/** Many elections of one set-up. What comes of them depends on the streams and their number, not on the number of threads. */
public final class ElectionTrials {
    /** Elections of one simulated cluster; a further block is another cluster with streams of its own. */
    private static final int BLOCK = 500;

    /** Where none of so many elected a leader, no more are run. */
    private static final int HOPELESS = 1000;

    private record Block(List<Outcome> outcomes, long events) {}

    private ElectionTrials() {
    }

    /**
     * Runs them; of a set-up whose first 1,000 elections were all given up, no more than these, unless a first term is all that they have.
     *
     * @param streams every block of trials draws from streams of its number
     * @param trials at least 1
     * @throws InterruptedException if this thread is interrupted; nothing goes on then
     */
    public static Elections run(SetUp setUp, Streams streams, int trials, int threads) throws InterruptedException {
        if (trials > HOPELESS && setUp.end() != SetUp.End.FIRST_TERM) {
            Elections first = run(setUp, streams, HOPELESS, threads);
            if (first.times().censoredCount() == HOPELESS) {
                return first;
            }
        }
        List<Callable<Block>> tasks = new ArrayList<>();
        for (int from = 0; from < trials; from += BLOCK) {
            Streams own = streams.named("block " + from / BLOCK);
            int size = Math.min(BLOCK, trials - from);
            tasks.add(() -> block(setUp, own, size));
        }
        List<Block> blocks = new ArrayList<>();
        new Workers("longhaul-elections", threads, cause -> "The simulation of an election failed: " + cause)
                .run(tasks, blocks::add);
        return gather(blocks);
    }

    private static Block block(SetUp setUp, Streams streams, int size) {
        Electorate electorate = new Electorate(setUp, streams);
        List<Outcome> outcomes = new ArrayList<>(size);
        for (int i = 0; i < size && !Thread.currentThread().isInterrupted(); i++) {
            outcomes.add(electorate.next());
        }
        return new Block(outcomes, electorate.events());
    }

    private static Elections gather(List<Block> blocks) {
        LongStream.Builder elected = LongStream.builder();
        LongStream.Builder givenUp = LongStream.builder();
        int first = 0;
        long events = 0;
        for (Block block : blocks) {
            events += block.events();
            for (Outcome outcome : block.outcomes()) {
                (outcome.elected() ? elected : givenUp).add(outcome.time());
                first += outcome.first() ? 1 : 0;
            }
        }
        return new Elections(Sample.of(elected.build(), givenUp.build()), first, events);
    }
}
