package dev.longhaul.results.page.animation;

import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Access.Answer;
import dev.longhaul.results.record.RunFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What became of a token or a secret after it was withdrawn: who was seen to honour it last, and who did not any more. */
final class AccessMoments {
    private final Scene scene;
    private final List<Access> accesses;

    /** @param all of the run */
    AccessMoments(Scene scene, List<Access> all) {
        this.scene = scene;
        accesses = all.stream().filter(access -> access.trial().equals(scene.trial.trial())).toList();
    }

    List<FilmMoment> tell() {
        List<FilmMoment> told = new ArrayList<>();
        for (Access withdrawn : accesses) {
            if (withdrawn.answer() == Answer.WITHDRAWN) {
                told.add(moment(withdrawn, "A client in " + Names.place(withdrawn.client()) + (isToken(withdrawn)
                        ? " revokes a token."
                        : isLocal(withdrawn)
                                ? " rotates a secret. Longhaul then checks each node with local reads."
                                : " rotates a secret.")));
                scene.world.clients().forEach(client -> after(withdrawn, client).ifPresent(told::add));
            }
        }
        return told;
    }

    private Optional<FilmMoment> after(Access withdrawn, String client) {
        List<Access> uses = accesses.stream().filter(use -> use.thing().equals(withdrawn.thing())
                && use.client().equals(client) && use.t() >= withdrawn.end()).toList();
        Optional<Access> honoured = uses.stream().filter(use -> use.answer() == Answer.HONOURED)
                .max(Comparator.comparingLong(Access::t));
        if (honoured.isPresent()) {
            return honoured.map(use -> moment(use, scene.names.first(use.node()) + (isToken(use)
                    ? " accepts the revoked token"
                    : isLocal(use) ? " returns the old secret to a local read" : " returns the old secret")
                    + " for the last observed time, " + TimeWords.text(use.t() - withdrawn.end()) + " after the "
                    + (isToken(use) ? "revocation." : "rotation.")));
        }
        return uses.stream().filter(use -> use.answer() == Answer.REFUSED).min(Comparator.comparingLong(Access::end))
                .map(use -> moment(use, scene.names.first(use.node()) + (isToken(use)
                        ? " rejects the revoked token."
                        : isLocal(use) ? " returns the new secret to a local read." : " returns the new secret.")));
    }

    private static FilmMoment moment(Access access, String text) {
        return new FilmMoment(access.end(), text, List.of(RunFormat.text(access)), true);
    }

    private static boolean isToken(Access access) {
        return access.thing().startsWith("token-");
    }

    private static boolean isLocal(Access access) {
        return access.thing().startsWith("local-");
    }
}
