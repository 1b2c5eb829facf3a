package dev.longhaul.node;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code If-Match} and {@code If-None-Match} of a request (RFC 9110, 13.1): the versions that a key must have, and those that it must not. An
 * absent key has version 0, which {@code *} does not mean.
 */
record Precondition(Optional<Tags> match, Optional<Tags> noneMatch) {
    private static final Pattern TAG = Pattern.compile("\\G\\s*(W/)?\"([^\"]*)\"\\s*(?:,|$)");

    /**
     * What one header lists.
     *
     * @param any it is {@code *}
     * @param strong tags that name a value byte for byte, as all of this node's do
     * @param all these and the weak ones
     */
    record Tags(boolean any, List<String> strong, List<String> all) {
        private static Optional<Tags> of(HttpHeaders headers, CharSequence name) {
            if (!headers.contains(name)) {
                return Optional.empty();
            }
            String text = String.join(",", headers.getAll(name)).strip();
            List<String> strong = new ArrayList<>();
            List<String> all = new ArrayList<>();
            Matcher tag = TAG.matcher(text);
            int end = 0;
            for (; end < text.length() && tag.find(); end = tag.end()) {
                all.add(tag.group(2));
                if (tag.group(1) == null) {
                    strong.add(tag.group(2));
                }
            }
            boolean any = text.equals("*");
            if (!any && (all.isEmpty() || end < text.length())) {
                throw new BadRequest("invalid " + name + " header: " + text, "use * or quoted versions as"
                        + " returned in ETag; \"0\" matches a key that does not exist");
            }
            return Optional.of(new Tags(any, strong, all));
        }

        private boolean has(long version, List<String> tags) {
            return any ? version > 0 : tags.contains(Long.toString(version));
        }
    }

    /** @throws BadRequest when a header cannot be read */
    static Precondition of(HttpHeaders headers) {
        return new Precondition(Tags.of(headers, HttpHeaderNames.IF_MATCH),
                Tags.of(headers, HttpHeaderNames.IF_NONE_MATCH));
    }

    /** Whether there is none. */
    boolean isEmpty() {
        return match.isEmpty() && noneMatch.isEmpty();
    }

    /** Whether it holds for a key of this version. */
    boolean holds(long version) {
        return isMatched(version) && !isExcluded(version);
    }

    private boolean isMatched(long version) {
        return match.isEmpty() || match.get().has(version, match.get().strong);
    }

    private boolean isExcluded(long version) {
        return noneMatch.isPresent() && noneMatch.get().has(version, noneMatch.get().all);
    }

    /** The only version for which it holds; empty if it may hold for others. */
    OptionalLong version() {
        if (match.isEmpty()) {
            return noneMatch.isPresent() && noneMatch.get().any ? OptionalLong.of(0) : OptionalLong.empty();
        }
        List<String> tags = match.get().strong;
        boolean one = noneMatch.isEmpty() && tags.size() == 1 && tags.get(0).matches("0|[1-9][0-9]{0,17}");
        return one ? OptionalLong.of(Long.parseLong(tags.get(0))) : OptionalLong.empty();
    }

    /** What is answered in the place of a value that was read; the same response where the condition holds, or there is no value. */
    FullHttpResponse judge(FullHttpResponse read) {
        String tag = read.headers().get(HttpHeaderNames.ETAG);
        long version = tag == null ? 0 : Long.parseLong(tag.substring(1, tag.length() - 1));
        if (tag == null || holds(version)) {
            return read;
        }
        read.release();
        if (!isMatched(version)) {
            return OperationAnswers.response(Optional.empty(), new Result.Mismatch(version));
        }
        FullHttpResponse response = new DefaultFullHttpResponse(read.protocolVersion(), HttpResponseStatus.NOT_MODIFIED,
                Unpooled.EMPTY_BUFFER);
        response.headers().set(read.headers()).remove(HttpHeaderNames.CONTENT_LENGTH)
                .remove(HttpHeaderNames.CONTENT_TYPE);
        return response;
    }
}
