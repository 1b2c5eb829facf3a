package dev.longhaul.chaos.product.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DrawnSecretTest {
    private static final int SECRETS = 2_000;

    /** MariaDB's driver takes an address as it stands, PostgreSQL's decodes it. */
    @Test
    void aSecretIsTheSameWhetherOrNotAnAddressIsDecoded() {
        Set<String> seen = new HashSet<>();
        for (int number = 0; number < SECRETS; number++) {
            String secret = DrawnSecret.of(12, new SecureRandom());
            assertEquals(secret, URLEncoder.encode(secret, StandardCharsets.UTF_8));
            seen.add(secret);
        }
        assertEquals(SECRETS, seen.size());
    }

    @Test
    void aSecretHasAsManyBytesAsItsDescriptorSays() {
        for (int length = 1; length <= 100; length++) {
            String secret = DrawnSecret.of(length, new SecureRandom());
            assertEquals(length, Base64.getDecoder().decode(secret).length);
            assertTrue(secret.matches("[A-Za-z0-9]+={0,2}"), secret);
        }
    }
}
