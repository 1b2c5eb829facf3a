package dev.longhaul.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyPagesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            503 | <h1>503 Service Unavailable</h1> No server is available to handle this request. | true
            503 | no healthy upstream | true
            503 | {"errors":["Vault is sealed"]} | false
            503 | '' | false
            200 | no healthy upstream | false
            """)
    void onlyAProxysOwnPageSaysThatItHasNoServer(int status, String body, boolean expected) {
        assertThat(ProxyPages.saysNoServer(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(status), Unpooled.copiedBuffer(body, StandardCharsets.UTF_8))))
                .isEqualTo(expected);
    }
}
