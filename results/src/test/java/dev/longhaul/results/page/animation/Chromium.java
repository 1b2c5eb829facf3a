package dev.longhaul.results.page.animation;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A headless browser, where this machine has one. */
public final class Chromium {
    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome");
    private static final List<String> QUIET = List.of("--headless", "--no-sandbox", "--disable-gpu", "--disable-quic",
            "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync");

    /** Without a screen nothing is painted, and the page's time runs ahead: a timer has to ask for the next picture. */
    private static final String FRAMES = "<head><script>window.requestAnimationFrame = next => "
            + "setTimeout(() => next(performance.now()), 40)</script>";

    private final Path program;
    private final Path folder;

    private Chromium(Path program, Path folder) {
        this.program = program;
        this.folder = folder;
    }

    /** @param folder for its profile and the pages that it opens */
    public static Optional<Chromium> found(Path folder) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .flatMap(path -> NAMES.stream().map(name -> Path.of(path, name))).filter(Files::isExecutable)
                .findFirst().map(program -> new Chromium(program, folder));
    }

    /** The text that {@code script} leaves in the page's title when {@code milliseconds} of the page's time have passed. */
    public String title(String page, int width, int milliseconds, String script)
            throws IOException, InterruptedException {
        return open(page.replace("<head>", FRAMES).replace("</body>", "<script>" + script + "</script></body>"),
                "--window-size=" + width + ",800", "--virtual-time-budget=" + milliseconds, "--dump-dom")
                .replaceFirst("(?s).*?<title>(.*?)</title>.*", "$1");
    }

    /** Prints a page as a PDF, and returns its number of A4 sheets. */
    public long sheets(String page) throws IOException, InterruptedException {
        Path pdf = Files.createTempFile(folder, "page", ".pdf");
        open(page.replace("</head>", "<style>@page{size:A4}</style></head>"), "--print-to-pdf=" + pdf);
        return Pattern.compile("/Type /Page\\b").matcher(Files.readString(pdf, StandardCharsets.ISO_8859_1)).results()
                .count();
    }

    private String open(String page, String... options) throws IOException, InterruptedException {
        Path file = Files.writeString(Files.createTempFile(folder, "page", ".html"), page);
        Path dom = Files.createTempFile(folder, "dom", ".html");
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(QUIET);
        command.addAll(List.of(options));
        command.addAll(List.of("--user-data-dir=" + Files.createTempDirectory(folder, "profile"),
                file.toUri().toString()));
        Process process = new ProcessBuilder(command).redirectOutput(dom.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        if (!process.waitFor(60, TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            throw new IOException(program + " did not end within a minute");
        }
        return Files.readString(dom);
    }
}
