package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.Step;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.product.descriptor.ManualTask;
import dev.longhaul.chaos.product.descriptor.ManualTask.At;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.results.record.ManualStep;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A task of people at one cluster, which the run does in their place.
 *
 * @param hit the processes that the fault hit
 */
record DescribedStep(ManualTask task, ClusterNames names, Ground ground, Set<Integer> hit) implements Step {
    private static final int MOST_SHOWN = 200;

    @Override
    public String text() {
        return task.text();
    }

    @Override
    public ManualStep.By by() {
        return ManualStep.By.COMMAND;
    }

    @Override
    public Optional<String> take() throws InterruptedException {
        List<Integer> meant = new ArrayList<>(IntStream.range(0, names.size())
                .filter(process -> names.kind(process).name().equals(task.kind()))
                .filter(process -> hit.contains(process) == (task.at() == At.LOST)).boxed().toList());
        if (meant.isEmpty()) {
            return Optional.of("no '" + task.kind() + "' process "
                    + (task.at() == At.LOST ? "was affected by" : "survived") + " the fault");
        }
        if (task.at() == At.LEFT) {
            Optional<Integer> one = task.most().isEmpty() ? Optional.of(meant.get(0)) : greatest(meant);
            if (one.isEmpty()) {
                return Optional.of("the 'most' command did not print a number on any surviving machine");
            }
            meant = List.of(one.get());
        }
        for (int process : meant) {
            Ran ran = run(process, task.run());
            boolean done = ran.good() && task.prints().map(said -> said.matcher(ran.printed().strip()).find())
                    .orElse(true);
            if (!done) {
                return Optional.of(ClusterNames.node(process) + " " + told(ran, names));
            }
        }
        return Optional.empty();
    }

    private Ran run(int process, List<Template> command) throws InterruptedException {
        Map<String, String> values = names.of(process);
        return ground.run(process, command.stream().map(word -> word.with(values)).toList(),
                Duration.ofNanos(task.within()));
    }

    /** The process whose machine prints the greatest number; one that does not answer has none. */
    private Optional<Integer> greatest(List<Integer> processes) throws InterruptedException {
        Optional<Integer> best = Optional.empty();
        BigDecimal most = null;
        for (int process : processes) {
            Ran ran = run(process, task.most());
            String printed = ran.printed().strip();
            if (ran.good() && printed.matches("-?\\d{1,30}(\\.\\d{1,30})?")) {
                BigDecimal number = new BigDecimal(printed);
                if (most == null || number.compareTo(most) > 0) {
                    most = number;
                    best = Optional.of(process);
                }
            }
        }
        return best;
    }

    static String told(Ran ran, ClusterNames names) {
        String printed = names.redaction().quote(ran.printed()).strip().replaceAll("\\s+", " ");
        return ending(ran)
                + (printed.isEmpty() ? "" : ": " + printed.substring(Math.max(0, printed.length() - MOST_SHOWN)));
    }

    static String ending(Ran ran) {
        return ran.status().isPresent() ? "exited with status " + ran.status().getAsLong() : "timed out";
    }
}
