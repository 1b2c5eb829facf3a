package dev.longhaul.chaos.input;

import dev.longhaul.chaos.workload.Mix;
import dev.longhaul.text.yaml.Fields;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The requests per second that the user's applications send, from all sites together. */
record StatedLoad(double reads, double writes, double logins, Fields file, String key) {
    /** Three decimals, as in 1.000/s, could be thousands. */
    private static final Pattern RATE = Pattern.compile("(0\\.\\d+|\\d+(?:\\.\\d{1,2})?) ?"
            + "(?:r|reqs?|requests?|ops?|reads?|writes?|logins?)? ?(?:/|per) ?"
            + "(s|sec|second|min|minute|h|hr|hour|d|day)");
    private static final Map<Character, Integer> SECONDS = Map.of('s', 1, 'm', 60, 'h', 3600, 'd', 86_400);
    /** Trials wait for each site's writes, so fewer than this many a second would only prolong them. */
    private static final double MIN_WRITES_PER_SITE = 0.5;

    static StatedLoad read(Fields file, String key) {
        Fields load = fields(file, key);
        return new StatedLoad(rate(load, "reads"), rate(load, "writes"), rate(load, "logins"), file, key);
    }

    static Fields fields(Fields file, String key) {
        return file.fields(key, "reads", "writes", "logins", "burst");
    }

    private static double rate(Fields load, String key) {
        if (!load.has(key)) {
            return 0;
        }
        String text = load.text(key).toLowerCase(Locale.ROOT);
        if (text.equals("0")) {
            return 0;
        }
        Matcher rate = RATE.matcher(text.replaceFirst("[rqt]ps$", "/s").replaceFirst("rpm$", "/min"));
        if (!rate.matches()) {
            throw load.error(key, "'" + load.text(key) + "' is not a rate. Write 40/s, 0.5/s or 100/min, without"
                    + " thousands separators.");
        }
        return Double.parseDouble(rate.group(1)) / SECONDS.get(rate.group(2).charAt(0));
    }

    /** Returns the requests per second of each site, when that many share the load. */
    double rate(int sites) {
        double rate = (reads + logins) / sites + writesOfEach(sites);
        if (rate > ClientChoices.MAX_RATE) {
            throw file.error(key, "each site would send over " + (int) ClientChoices.MAX_RATE + " requests a second."
                    + " Lower the load, and measure the peak with -Dsuites=Throughput.");
        }
        return rate;
    }

    /** Returns the load objective that follows from it. */
    long objective() {
        return Math.min((long) Math.ceil(reads + writes + logins), ObjectiveSettings.MAX_OBJECTIVE);
    }

    Mix mix(int sites) {
        double writeShare = writesOfEach(sites) / rate(sites);
        double loginShare = logins / sites / rate(sites);
        return new Mix(Map.of(Mix.Share.PUT, writeShare, Mix.Share.LOGIN, loginShare, Mix.Share.GET,
                reads / sites / rate(sites)));
    }

    private double writesOfEach(int sites) {
        return Math.max(MIN_WRITES_PER_SITE, writes / sites);
    }
}
