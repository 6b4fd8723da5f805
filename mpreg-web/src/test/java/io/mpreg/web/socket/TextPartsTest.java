package io.mpreg.web.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.transport.spi.FrameReceiver;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A text in parts is assembled, or skipped without ending the connection. */
class TextPartsTest {

    private static final int MOST = 1_000_000;

    private final List<String> events = new ArrayList<>();
    private long memory = Long.MAX_VALUE;
    private long held;

    private final FrameReceiver session =
            (FrameReceiver)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {FrameReceiver.class},
                            (self, method, arguments) -> {
                                switch (method.getName()) {
                                    case "reserve" -> {
                                        held = (long) arguments[0];
                                        return held <= memory;
                                    }
                                    case "frame" ->
                                            events.add(
                                                    new String(
                                                            (byte[]) arguments[0],
                                                            StandardCharsets.UTF_8));
                                    case "skipped" ->
                                            events.add(
                                                    ((byte[]) arguments[0]).length
                                                            + " of "
                                                            + arguments[1]);
                                    default -> {}
                                }
                                return null;
                            });

    private final TextParts texts = new TextParts(session, MOST);

    @Test
    void putsPartsTogether() {
        texts.take("one", true);
        texts.take("t", false);
        texts.take("w\u00f6", false);
        texts.take("", true);
        assertThat(events).containsExactly("one", "tw\u00f6");
    }

    @Test
    void skipsAnOversizedText() {
        for (int i = 0; i < 100; i++) {
            texts.take("x".repeat(20_000), i == 99);
            assertThat(held).isLessThanOrEqualTo(MOST);
        }
        texts.take("next", true);
        assertThat(events).containsExactly("4096 of 2000000", "next");
        assertThat(held).isZero();
    }

    @Test
    void skipsAMessageWhenMemoryIsShort() {
        memory = 300_000;
        for (int i = 0; i < 20; i++) {
            texts.take("x".repeat(20_000), i == 19);
        }
        assertThat(events).containsExactly("4096 of 400000");
    }
}
