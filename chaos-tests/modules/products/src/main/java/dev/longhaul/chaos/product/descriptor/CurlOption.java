package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.text.Nearest;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The options of curl that Longhaul accepts, and what to do instead of the others. */
enum CurlOption {
    REQUEST(true, "-X --request"),
    URL(true, "--url"),
    HEADER(true, "-H --header"),
    DATA(true, "-d --data --data-ascii"),
    DATA_BINARY(true, "--data-binary"),
    DATA_RAW(true, "--data-raw"),
    DATA_URLENCODE(true, "--data-urlencode"),
    JSON(true, "--json"),
    USER(true, "-u --user"),
    BEARER(true, "--oauth2-bearer"),
    COOKIE(true, "-b --cookie"),
    USER_AGENT(true, "-A --user-agent"),
    REFERER(true, "-e --referer"),
    GET(false, "-G --get"),
    HEAD(false, "-I --head"),
    PATH_AS_IS(false, "--path-as-is"),
    LOCATION(false, "-L --location"),
    /** These concern only curl's output or its certificate check, or ask for what Longhaul does anyway. */
    IGNORED(false, "-s --silent -S --show-error -v --verbose -i --include -f --fail --fail-with-body -k --insecure"
            + " -g --globoff -N --no-buffer -# --progress-bar --no-progress-meter --compressed --http1.1 --basic"
            + " -q -4 --ipv4"),
    IGNORED_WITH_VALUE(true, "-o --output -w --write-out -D --dump-header --cacert --capath --noproxy");

    private static final Map<String, String> FIXES = Map.of(
            "-x --proxy --socks5 --resolve --connect-to --unix-socket --interface",
            "Remove it: requests go only to the cluster under test.",
            "-m --max-time --connect-timeout --retry --retry-delay --retry-max-time --retry-all-errors"
                    + " --retry-connrefused",
            "Remove it, and set 'within' for a step, or -Dclient.timeout for clients.",
            "-c --cookie-jar", "Write 'keep: {session: cookie NAME}', and later -b \"NAME=${secret.session}\".",
            "-T --upload-file", "Write -X PUT --data-binary @-, and put the content under 'body'.",
            "-K --config -n --netrc --netrc-file", "Write the file's options into the command.");

    final boolean takesValue;
    final List<String> names;

    CurlOption(boolean takesValue, String names) {
        this.takesValue = takesValue;
        this.names = List.of(names.split(" "));
    }

    /** @throws IllegalArgumentException with the fix, if Longhaul cannot honor the option */
    static CurlOption named(String name) {
        return Stream.of(values()).filter(option -> option.names.contains(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(refusal(name)));
    }

    private static String refusal(String name) {
        List<String> valid = Stream.of(values()).flatMap(option -> option.names.stream()).toList();
        return "Longhaul cannot honor the curl option " + name + FIXES.entrySet().stream()
                .filter(fix -> List.of(fix.getKey().split(" ")).contains(name)).map(fix -> ". " + fix.getValue())
                .findFirst().orElseGet(() -> ". Remove it, or run the real curl in a container with 'RUN curl ...'"
                        + (name.matches("-.|--cert|--key|--form") ? "." : Nearest.hint(name, valid)));
    }
}
