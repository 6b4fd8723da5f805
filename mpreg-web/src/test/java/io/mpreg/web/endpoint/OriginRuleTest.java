package io.mpreg.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.network.SocketSettings;
import io.mpreg.network.User;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OriginRuleTest {

    private static SocketSettings settings(boolean secured, String... origins) {
        return new SocketSettings(
                1000, Duration.ofSeconds(1), Set.of(origins), secured, true, false, true);
    }

    private static Handshake.Notes from(String origin, String host) {
        return new Handshake.Notes(origin, host, User.ANONYMOUS, "", false);
    }

    @Test
    void pagesOfTheServerItselfMayConnect() {
        SocketSettings own = settings(false);
        assertThat(OriginRule.allows(own, from("http://h:9080", "h:9080"))).isTrue();
        assertThat(OriginRule.allows(own, from("http://H", "h"))).isTrue();
        assertThat(OriginRule.allows(own, from("http://h", "h:80"))).isTrue();
        assertThat(OriginRule.allows(own, from("https://h", "h:443"))).isTrue();
        assertThat(OriginRule.allows(own, from("https://h", "h"))).isTrue();
        assertThat(OriginRule.allows(own, from("http://[::1]:9080", "[::1]:9080"))).isTrue();
    }

    @Test
    void otherPagesMayNotUnlessTheyAreListed() {
        for (String origin :
                new String[] {"http://evil", "http://h:1", "null", "h", "http://h.evil", "%"}) {
            assertThat(OriginRule.allows(settings(false), from(origin, "h"))).as(origin).isFalse();
        }
        SocketSettings listed = settings(false, "https://Shop.example/");
        assertThat(OriginRule.allows(listed, from("https://shop.example", "h"))).isTrue();
        assertThat(OriginRule.allows(listed, from("http://shop.example", "h"))).isFalse();
        assertThat(OriginRule.allows(settings(false, "*"), from("http://evil", "h"))).isTrue();
    }

    @Test
    void clientsThatAreNoPagesMustBeSomebodyWhereItIsSecured() {
        assertThat(OriginRule.allows(settings(false), from("", "h"))).isTrue();
        assertThat(OriginRule.allows(settings(true), from("", "h"))).isFalse();
        Handshake.Notes known = new Handshake.Notes("", "h", new User("ann", Set.of()), "", false);
        assertThat(OriginRule.allows(settings(true), known)).isTrue();
    }

    @Test
    void aForeignNameForTheLoopbackAddressDoesNotReachAnOpenNode() {
        for (String host : List.of("localhost:9080", "127.0.0.1", "[::1]:80", "app.localhost")) {
            assertThat(OriginRule.allows(settings(false), onLoopback(host))).as(host).isTrue();
        }
        for (String host :
                List.of("other.example:9080", "127.0.0.1.example", "localhost.example")) {
            assertThat(OriginRule.allows(settings(false), onLoopback(host))).as(host).isFalse();
            assertThat(OriginRule.allows(settings(false, "http://" + host), onLoopback(host)))
                    .isTrue();
        }
    }

    private static Handshake.Notes onLoopback(String host) {
        return new Handshake.Notes("http://" + host, host, User.ANONYMOUS, "", true);
    }
}
