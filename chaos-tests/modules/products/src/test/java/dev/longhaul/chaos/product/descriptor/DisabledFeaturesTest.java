package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisabledFeaturesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"openbao | [TLS, AUDIT_DEVICES]", "vault | [TLS, AUDIT_DEVICES]",
            "openbao-patroni-tuned | [TLS, AUDIT_DEVICES]", "openbao-tls | [AUDIT_DEVICES]",
            "scenarios/systems/openbao-audit.yaml | [TLS]", "etcd | [TLS]", "etcd-tls | []", "patroni | []"})
    void aFeatureIsListedOnlyIfTheDescriptorShowsThatItIsOff(String system, String off) {
        assertThat(DisabledFeatures.of(SystemFiles.load(system))).hasToString(off);
    }
}
