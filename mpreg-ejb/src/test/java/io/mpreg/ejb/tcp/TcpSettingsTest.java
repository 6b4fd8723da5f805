package io.mpreg.ejb.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregConfigException;
import io.mpreg.ejb.config.NodeConfiguration;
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
                "::1:7400",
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
}
