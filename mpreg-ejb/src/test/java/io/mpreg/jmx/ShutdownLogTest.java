package io.mpreg.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.util.logging.LogManager;
import org.junit.jupiter.api.Test;

class ShutdownLogTest {
    /** The switch of Open Liberty's log manager. */
    public static final class Switch {
        private boolean resets = true;

        public boolean isResetEnabled() {
            return resets;
        }

        public void disableReset() {
            resets = false;
        }

        public void enableReset() {
            resets = true;
        }
    }

    @Test
    void onlyTheCallerThatTurnedResetsOffTurnsThemOnAgain() {
        Switch manager = new Switch();
        Runnable undo = ShutdownLog.keepOpen(manager);
        ShutdownLog.keepOpen(manager).run();
        assertThat(manager.isResetEnabled()).isFalse();
        undo.run();
        assertThat(manager.isResetEnabled()).isTrue();
    }

    @Test
    void aManagerWithoutTheSwitchIsLeftAlone() {
        assertThatNoException()
                .isThrownBy(() -> ShutdownLog.keepOpen(LogManager.getLogManager()).run());
    }
}
