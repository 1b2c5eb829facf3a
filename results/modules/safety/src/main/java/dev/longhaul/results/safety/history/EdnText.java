package dev.longhaul.results.safety.history;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes values as EDN. */
final class EdnText {
    private final StringBuilder out = new StringBuilder();

    private EdnText() {
    }

    static String of(Object value) {
        EdnText text = new EdnText();
        text.write(value);
        return text.out.toString();
    }

    private void write(Object value) {
        if (value == null) {
            out.append("nil");
        } else if (value instanceof String string) {
            out.append('"').append(string.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")).append('"');
        } else if (value instanceof List<?> list) {
            all("[", list.iterator(), ']');
        } else if (value instanceof Set<?> set) {
            all("#{", set.iterator(), '}');
        } else if (value instanceof Map<?, ?> map) {
            map(map);
        } else {
            out.append(value);
        }
    }

    private void all(String open, Iterator<?> values, char close) {
        out.append(open);
        while (values.hasNext()) {
            write(values.next());
            out.append(values.hasNext() ? " " : "");
        }
        out.append(close);
    }

    private void map(Map<?, ?> map) {
        out.append('{');
        String between = "";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            out.append(between);
            write(entry.getKey());
            out.append(' ');
            write(entry.getValue());
            between = ", ";
        }
        out.append('}');
    }
}
