package dev.longhaul.chaos.product.draft;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the system to test in a {@link Model}, and writes its requests. */
final class Inference {
    private final Layout layout;
    private final Subject subject;
    private final Requests requests;

    /**
     * @param inferred the model's layout, which has a group
     * @param chosen the names of the workloads to test; empty to infer them
     * @param productName the product that they run; empty to infer it
     */
    Inference(Model model, Layout inferred, List<String> chosen, Optional<String> productName) {
        Subject found = subject(inferred, chosen);
        List<String> names = found.group().names();
        layout = productName.flatMap(Recipe::named).map(recipe -> new Layout(model, chosen,
                names.stream().collect(Collectors.toMap(name -> name, name -> recipe)))).orElse(inferred);
        subject = new Subject(subject(layout, names.subList(0, 1)).group(), found.rivals());
        requests = new Requests(model, layout, product(), productName);
        requests.addStores();
    }

    private static Subject subject(Layout layout, List<String> chosen) {
        return layout.groups().stream().filter(group -> group.names().stream().anyMatch(chosen::contains))
                .findFirst().map(group -> new Subject(group, List.of())).orElseGet(() -> Subject.of(layout));
    }

    Layout layout() {
        return layout;
    }

    Group product() {
        return subject.product();
    }

    /** The product, and its workloads. */
    String title() {
        return product().title();
    }

    List<String> endpoints() {
        return requests.endpoints();
    }

    /** The end of a draft, from the choice of the system to its requests. */
    String text() {
        String guess = YamlText.comment("", "Guess: the system to test is " + title() + "." + (product().isKnown()
                ? ""
                : " Longhaul has no recipe for it. If it is a known product in your own image,"
                        + " repeat 'longhaul init' with --force --product NAME."));
        String doubt = YamlText.comment("", "TODO: check the service under test, which could also be "
                + subject.rivals().stream().map(group -> group.first().label()).collect(Collectors.joining(" or "))
                + ". To change it, repeat 'longhaul init' with --force --service NAME.");
        return guess + "\n" + (subject.rivals().isEmpty() ? "" : doubt + "\n") + requests.text();
    }
}
