package dev.longhaul.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class UserPathsTest {
    /** Runs in a process of its own, as the locale of one that runs cannot be changed. */
    static final class Names {
        private Names() {
        }

        public static void main(String[] args) {
            try {
                System.out.println(UserPaths.of("Z\u00fcrich/w.yaml"));
            } catch (BadFile told) {
                System.out.println(told.getMessage());
            }
        }
    }

    /** Containers often have no other locale. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aNameThatTheLocaleCannotSpellIsToldWithTheCure() throws IOException {
        String classes = String.join(File.pathSeparator, List.of(folder(UserPaths.class), folder(Names.class)));
        ProcessBuilder java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp", classes, Names.class.getName()).redirectErrorStream(true);
        java.environment().put("LC_ALL", "C");
        String told = new String(java.start().getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        assertEquals("Z?rich/w.yaml: the current locale cannot encode this file name. Run the command with"
                + " LC_ALL=C.UTF-8.", told.strip());
    }

    @Test
    void whatIsNoNameAnywhereIsToldWithoutItsControlCharacters() {
        assertEquals("a?b.yaml: invalid file name",
                assertThrows(BadFile.class, () -> UserPaths.of("a\0b.yaml")).getMessage());
    }

    private static String folder(Class<?> type) {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().getPath()).toString();
    }
}
