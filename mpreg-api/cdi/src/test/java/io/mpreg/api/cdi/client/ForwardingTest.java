package io.mpreg.api.cdi.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ForwardingTest {

    private final MpregException gone = MpregException.of(ErrorCode.UNAVAILABLE, "gone");

    interface Greeter {
        String greet(String name);
    }

    @Test
    void eachCallGoesToTheCurrentTarget() {
        AtomicReference<Greeter> current = new AtomicReference<>(name -> "first " + name);
        Greeter client = Forwarding.to(Greeter.class, current::get);

        assertThat(client.greet("a")).isEqualTo("first a");
        current.set(name -> "second " + name);
        assertThat(client.greet("a")).isEqualTo("second a");
    }

    @Test
    void anErrorOfTheTargetArrivesAsItIs() {
        Greeter failing =
                name -> {
                    throw gone;
                };

        assertThatThrownBy(() -> Forwarding.to(Greeter.class, () -> failing).greet("a"))
                .isSameAs(gone);
    }

    @Test
    void theMethodsOfObjectNeedNoTarget() {
        Greeter client =
                Forwarding.to(
                        Greeter.class,
                        () -> {
                            throw gone;
                        });

        assertThat(new HashSet<>(List.of(client, client, "other"))).hasSize(2);
        assertThat(client.toString()).isNotEmpty();
        assertThatThrownBy(() -> client.greet("a")).isSameAs(gone);
    }
}
