package io.mpreg.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.config.NodeConfiguration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses and TLS settings as people write them. */
class TcpSettingsTest {
    static TcpSettings read(String address) {
        return NodeConfiguration.read(
                        key ->
                                Optional.of(address)
                                        .filter(value -> key.equals(TcpSettings.ADDRESS)))
                .tcp();
    }

    @ParameterizedTest
    @CsvSource({
        "' 7400 ',127.0.0.1:7400",
        "node_1 : 7400,node_1:7400",
        "TCP://Host:7400/,host:7400",
        "[::1]:7400,[::1]:7400",
        "*:0,0.0.0.0:0",
        "' ',off",
        "None,off"
    })
    void anAddressHasManyForms(String text, String meant) {
        assertThat(read(text).address().map(Object::toString).orElse("off")).isEqualTo(meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true",
                "0",
                "host",
                "host:70000",
                "fd00:1::5",
                "ws://host:7400",
                "7400,7401",
                "tls://host:7400"
            })
    void anythingElseIsRefusedByItsKey(String text) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(MpregConfigException.class)
                .hasMessageContaining(TcpSettings.ADDRESS);
    }

    @Test
    void theRestrictionsOfLibertysSslElementApply() {
        Properties element = new Properties();
        element.setProperty("com.ibm.ssl.clientAuthentication", "true");
        element.setProperty("com.ibm.ssl.protocol", "TLSv1.3");
        element.setProperty("com.ibm.ssl.enabledCipherSuites", "TLS_AES_128_GCM_SHA256");
        SSLEngine engine = LoopbackKeys.serverEngine();
        ServerTls.applyLiberty(element, engine);
        assertThat(engine.getNeedClientAuth()).isTrue();
        assertThat(engine.getEnabledProtocols()).containsExactly("TLSv1.3");
        assertThat(engine.getEnabledCipherSuites()).containsExactly("TLS_AES_128_GCM_SHA256");
    }

    private static List<String> ciphers(String attribute) {
        Properties element = new Properties();
        element.setProperty("com.ibm.ssl.enabledCipherSuites", attribute);
        SSLEngine engine = LoopbackKeys.serverEngine();
        ServerTls.applyLiberty(element, engine);
        return List.of(engine.getEnabledCipherSuites());
    }

    @Test
    void libertysCipherFiltersRemoveFirstAndThenAdd() {
        assertThat(ciphers("+TLS_AES_128_GCM_SHA256 -TLS_AES_* -TLS_CHACHA20_POLY1305_SHA256"))
                .contains("TLS_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256")
                .doesNotContain("TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"TLS_AES_128_GCM_SHA256 -TLS_RSA_*", "+TLS_AES_*", "-*_CBC_*", "-TLS_*"})
    void aCipherFilterThatCannotActIsRefused(String attribute) {
        assertThatThrownBy(() -> ciphers(attribute)).hasMessageContaining("enabledCiphers");
    }
}
