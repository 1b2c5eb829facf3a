package dev.longhaul.chaos.tool.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.text.BadFile;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Longhaul concludes from Spark's settings. No test connects to a master. */
class SparkNetworkTest {
    private static SparkNetwork remote(String settings) {
        Map<String, String> site = new HashMap<>(Map.of("spark.master", "spark://192.0.2.7:7077"));
        for (String setting : settings.split(" ")) {
            site.put("spark." + setting.split("=")[0], setting.split("=")[1]);
        }
        return new SparkNetwork(site);
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "local[*]", "spark://localhost:7077", "spark://127.0.0.1:7077"})
    void aLocalMasterKeepsTheDriverOnLoopbackAndNeedsNoEncryption(String master) {
        SparkNetwork network = new SparkNetwork(Map.of("spark.master", master));

        assertThat(network.driverAddress(Map.of())).containsEntry("spark.driver.bindAddress", "127.0.0.1")
                .containsEntry("spark.driver.host", "127.0.0.1");
        assertThatCode(network::requireEncryption).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"yarn", "spark://127.example:7077", "spark://localhost:7077,other.example:7077"})
    void anyOtherMasterNeedsTheDriversAddress(String master) {
        assertThatThrownBy(() -> new SparkNetwork(Map.of("spark.master", master)).driverAddress(Map.of()))
                .isInstanceOf(BadFile.class).hasMessageContaining("--conf spark.driver.host=ADDRESS");
    }

    @Test
    void anAddressThatTheUserNamedStays() {
        assertThat(remote("driver.host=192.0.2.8").driverAddress(Map.of())).isEmpty();
        assertThat(remote("app.name=a").driverAddress(Map.of("SPARK_LOCAL_IP", "192.0.2.8"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"app.name=a", "authenticate=true", "network.crypto.enabled=true", "ssl.enabled=true"})
    void secretsDoNotGoToARemoteMasterUnencrypted(String settings) {
        assertThatThrownBy(remote(settings)::requireEncryption).isInstanceOf(BadFile.class)
                .hasMessageContaining("unencrypted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"authenticate=true network.crypto.enabled=true", "ssl.rpc.enabled=true",
            "authenticate=true authenticate.enableSaslEncryption=true", "network.crypto.enabled=false"})
    void encryptionOrTheUsersChoiceAllowsThem(String settings) {
        assertThatCode(remote(settings)::requireEncryption).doesNotThrowAnyException();
    }
}
