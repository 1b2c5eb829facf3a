package dev.longhaul.chaos.product.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HttpCallsTest {
    @Test
    void retryAfterIsSecondsOrADate() {
        assertThat(HttpCalls.retryAfter("3")).hasValue(3_000_000_000L);
        assertThat(HttpCalls.retryAfter("Fri, 31 Dec 1999 23:59:59 GMT")).hasValue(0);
        assertThat(HttpCalls.retryAfter("Thu, 31 Dec 2099 23:59:59 GMT").orElseThrow()).isPositive();
        assertThat(HttpCalls.retryAfter("-1")).isEmpty();
        assertThat(HttpCalls.retryAfter("")).isEmpty();
    }
}
