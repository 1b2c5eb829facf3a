package dev.longhaul.chaos.workload;

import dev.longhaul.text.Nearest;
import dev.longhaul.text.NumberText;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/** Which of its keys a workload's operations take how often. */
public sealed interface KeyDistribution {
    /** All alike. */
    KeyDistribution UNIFORM = new Uniform();

    /** Draws the number of a key. */
    interface Draw {
        /** From 0. */
        int key(RandomGenerator random);
    }

    /** How to draw from so many keys, 1 or more. */
    Draw over(int keys);

    /** As {@link #parse} reads it. */
    String text();

    /** Whether each client has keys that no other client uses. */
    default boolean isOwn() {
        return false;
    }

    /** All keys alike. */
    record Uniform() implements KeyDistribution {
        @Override
        public Draw over(int keys) {
            return random -> random.nextInt(keys);
        }

        @Override
        public String text() {
            return "uniform";
        }
    }

    /** All keys alike, and each client has so many of its own: nobody else writes or reads them. */
    record Own() implements KeyDistribution {
        @Override
        public Draw over(int keys) {
            return UNIFORM.over(keys);
        }

        @Override
        public boolean isOwn() {
            return true;
        }

        @Override
        public String text() {
            return "own";
        }
    }

    /** The n-th key in proportion to 1/n<sup>exponent</sup> (Zipf's law); the exponent is above 0 to 10. */
    record Zipf(double exponent) implements KeyDistribution {
        public Zipf {
            require(exponent > 0 && exponent <= 10, "the zipf exponent must be greater than 0 and at most 10, not "
                    + exponent);
        }

        @Override
        public Draw over(int keys) {
            double[] upTo = new double[keys];
            double sum = 0;
            for (int key = 0; key < keys; key++) {
                sum += Math.pow(key + 1, -exponent);
                upTo[key] = sum;
            }
            double all = sum;
            return random -> {
                int found = Arrays.binarySearch(upTo, random.nextDouble() * all);
                return Math.min(keys - 1, found >= 0 ? found + 1 : -found - 1);
            };
        }

        @Override
        public String text() {
            return "zipf " + exponent;
        }
    }

    /** The first key has this share, above 0 to 1, and the others have the rest alike. */
    record Hot(double share) implements KeyDistribution {
        public Hot {
            require(share > 0 && share <= 1, "the share of the hot key must be greater than 0 and at most 1, not "
                    + share);
        }

        @Override
        public Draw over(int keys) {
            return random -> keys == 1 || random.nextDouble() < share ? 0 : 1 + random.nextInt(keys - 1);
        }

        @Override
        public String text() {
            return "hot " + share;
        }
    }

    /** @throws IllegalArgumentException saying what would be right */
    static KeyDistribution parse(String text) {
        String[] words = text.strip().toLowerCase(Locale.ROOT).split("\\s+");
        if (words.length == 1 && words[0].equals("uniform")) {
            return UNIFORM;
        }
        if (words.length == 1 && words[0].equals("own")) {
            return new Own();
        }
        boolean zipf = words[0].equals("zipf");
        if (!zipf && !words[0].equals("hot") || words.length != 2) {
            List<String> right = List.of("uniform", "own", "zipf", "hot");
            throw new IllegalArgumentException((right.contains(words[0])
                    ? "'" + text + "' has the wrong number of arguments"
                    : "unknown key distribution '" + text + "'" + Nearest.hint(words[0], right))
                    + " (valid distributions: uniform, own, zipf EXPONENT such as zipf 1.1, hot SHARE such as"
                    + " hot 0.9)");
        }
        double number = NumberText.decimal(words[1]).orElseThrow(() -> new IllegalArgumentException(
                "'" + words[1] + "' is not a number. Use a value such as '" + (zipf ? "zipf 1.1" : "hot 0.9") + "'."));
        return zipf ? new Zipf(number) : new Hot(number);
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
