package dev.longhaul.results.safety.history;

/** Single values as histories spell them. */
public final class Values {
    private Values() {
    }

    /** The value as EDN. */
    public static String text(Object value) {
        return EdnText.of(value);
    }

    /** The value that a text of EDN or JSON stands for: a number, a text, a list, nil. */
    public static Object parse(String text) throws HistoryFormatException {
        Edn edn = new Edn("value", text, 1);
        Object value = edn.next();
        if (value == Edn.END || edn.next() != Edn.END) {
            throw new HistoryFormatException("'" + text + "' is not a single EDN or JSON value");
        }
        return value;
    }
}
