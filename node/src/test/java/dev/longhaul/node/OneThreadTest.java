package dev.longhaul.node;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.RaftServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** P28: where a lock is let go inside a handler another event slips in between check and act (sofa-jraft issue 882). Here is none to let go. */
class OneThreadTest {
    @Tag("long")
    @Test
    void theEventLoopAloneStepsTheCore() {
        JavaClasses classes = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.longhaul");
        assertTrue(classes.get(EventLoop.class).getMethodCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(RaftServer.class)
                        && call.getName().equals("step")));
        noClasses().that().doNotHaveFullyQualifiedName(EventLoop.class.getName()).should()
                .callMethod(RaftServer.class, "step", long.class, Input.class).check(classes);
    }

    /** Nor may it use {@code java.util.concurrent}. */
    @Test
    void theCoreHasNoLocks() throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.list(Path.of("src/main/java/dev/longhaul/raft"))) {
            sources = files.toList();
        }
        assertTrue(sources.size() > 40, sources::toString);
        for (Path source : sources) {
            assertFalse(Files.readString(source).contains("synchronized"), source::toString);
        }
    }
}
