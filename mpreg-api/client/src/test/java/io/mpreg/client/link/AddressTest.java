package io.mpreg.client.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressTest {

    @ParameterizedTest
    @CsvSource({
        "ws://my_service:9080/mpreg/ws, my_service, 9080, my_service",
        "ws://my_service/mpreg/ws, my_service, -1, my_service",
        "ws://host.example:80, host.example, 80, host.example",
        "ws://[::1]:9080/, [::1], 9080, ::1"
    })
    void hasTheHostAndPortOfAUrl(String url, String host, int port, String bare) {
        Address address = Address.of(URI.create(url)).orElseThrow();
        assertThat(address).isEqualTo(new Address(host, port));
        assertThat(address.bare()).isEqualTo(bare);
        assertThat(SocketConnector.suits(URI.create(url))).isTrue();
    }
}
