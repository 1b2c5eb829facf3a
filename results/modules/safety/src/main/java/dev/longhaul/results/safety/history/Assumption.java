package dev.longhaul.results.safety.history;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A question that a history file can leave open, and the answers that a user can give. */
public enum Assumption {
    ORDER("Do the lines or the timestamps give the order of events, or is only the order within each process known?",
            "lines", "times", "processes"),
    KEY("Which fields name the key, or is the key a part of the value?", "none", "value"),
    RESULT("Which field holds the result of an operation?", "value"),
    OUTCOME("Is the type of a completion reliable where its value or another field reports an error?", "recorded",
            "uncertain"),
    TYPES("Are values equal if only their type or encoding differs, as with 1 and \"1\"?", "strict", "loose"),
    WRITE_VALUE("Did a write store the value that it was invoked with, or the value that it completed with?",
            "invoked", "completed"),
    CAS("Is the argument of a compare-and-set [expected new], [new expected] or [version new]?", "expected-first",
            "new-first", "version-first"),
    ADD_VALUE("Does an increment add another field, the value that it was invoked or completed with, or 1?",
            "invoked", "completed", "one"),
    ABSENT("Does a value such as \"none\", 0 or 404 mean that the key is absent?", "nil", "words"),
    NIL_READ("Does a read that returned nil or no value mean that the key was absent, or that the read has no result?",
            "absent", "no-result"),
    READ_VALUE("Do reads return the stored value, or something else that cannot be checked?", "stored", "other"),
    LOCK_VALUE("Is the value of a lock operation the holder, the name of the lock, a token that the acquire returns,"
            + " or irrelevant because the process holds the lock?", "holder", "name", "token", "process"),
    REENTRANT("May the holder of a lock acquire it again, and does each acquire then need its own release?", "no",
            "counted", "renewed"),
    RELEASE("Does a release succeed without effect if its process does not hold the lock?", "strict", "idempotent"),
    EXPIRY("Can a lock or value with a time to live have expired?", "never", "possible"),
    UNMODELLED("This operation may have an effect that no model supports. Can that effect be ignored?", "ignored");

    private final String question;
    private final List<String> answers;

    Assumption(String question, String... answers) {
        this.question = question;
        this.answers = List.of(answers);
    }

    /** The assumption with this name on the command line. */
    public static Optional<Assumption> of(String word) {
        return Arrays.stream(values()).filter(assumption -> assumption.word().equals(word)).findFirst();
    }

    /** Its name on the command line. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What the file leaves open. */
    public String question() {
        return question;
    }

    /** The fixed answers. */
    public List<String> answers() {
        return answers;
    }

    /** Whether the name of a field is an answer, too. */
    public boolean takesField() {
        return this == KEY || this == RESULT || this == ADD_VALUE;
    }
}
