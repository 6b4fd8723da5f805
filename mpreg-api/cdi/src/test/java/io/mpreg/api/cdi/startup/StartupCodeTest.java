package io.mpreg.api.cdi.startup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The limits of a hold. */
class StartupCodeTest {

    private Instant now = Instant.EPOCH;
    private final StartupCode startup = new StartupCode(() -> now);

    @BeforeEach
    void begin() {
        startup.begin();
    }

    @AfterEach
    void end() {
        startup.end();
    }

    private boolean passes(String address) {
        return startup.hold(Set.of(address)).await(() -> false);
    }

    @Test
    void aHoldEndsAfterFourMinutes() {
        now = now.plusSeconds(239);
        assertThat(passes("a")).isFalse();
        now = now.plusSeconds(1);
        assertThat(passes("a")).isTrue();
    }

    @Test
    void aCallOpensOnlyItsFunctionAndOnlyWhileItLasts() {
        assertThat(startup.calling(List.of("a"), () -> List.of(passes("a"), passes("b"))))
                .containsExactly(true, false);
        assertThat(passes("a")).isFalse();
    }
}
