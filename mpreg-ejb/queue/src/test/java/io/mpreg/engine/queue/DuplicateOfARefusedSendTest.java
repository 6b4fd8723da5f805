package io.mpreg.engine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.api.queue.Dedupe;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.SendReceipt;
import io.mpreg.engine.memory.MemoryAccount;
import io.mpreg.engine.memory.MemoryBudget;
import io.mpreg.engine.queue.spi.QueueEngineSettings;
import io.mpreg.engine.queue.spi.QueueStore;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The duplicate of a refused send was left waiting, or was confirmed although nothing was sent. */
class DuplicateOfARefusedSendTest {
    @Test
    void aConcurrentDuplicateFailsWithTheFirstSend() {
        QueueMessage message = QueueMessage.of("m").guarantee(Guarantee.EXACTLY_ONCE).dedupeId("d");
        List<CompletableFuture<SendReceipt>> duplicates = new ArrayList<>();
        try (QueueFixture node = QueueFixture.inOrder()) {
            node.start(
                    (QueueStore)
                            Proxy.newProxyInstance(
                                    getClass().getClassLoader(),
                                    new Class<?>[] {QueueStore.class},
                                    (proxy, method, arguments) -> {
                                        if (!method.getName().startsWith("put")) {
                                            return null;
                                        }
                                        duplicates.add(
                                                node.client
                                                        .sendAsync("q", message)
                                                        .toCompletableFuture());
                                        throw MpregException.of(ErrorCode.STORAGE_FULL, "no space");
                                    }));
            assertThatThrownBy(() -> node.client.send("q", message))
                    .hasMessageContaining("no space");
            node.runAll();
            assertThat(duplicates.get(0)).isCompletedExceptionally();
        }
    }

    @Test
    void aRefusedFireAndForgetMessageCanBeSentAgain() {
        MemoryBudget memory = new MemoryBudget(4 << 20, Runnable::run);
        QueueMessage message =
                QueueMessage.of("m".repeat(300_000))
                        .guarantee(Guarantee.FIRE_AND_FORGET)
                        .dedupeId("d");
        try (QueueFixture node = QueueFixture.inOrder(QueueEngineSettings.defaults(), memory)) {
            node.client.create(QueueSpec.builder("q").dedupe(Dedupe.ID).build());
            MemoryAccount others = memory.account("others");
            others.add(4 << 20);
            assertThatThrownBy(() -> node.client.send("q", message))
                    .isInstanceOf(MpregLimitException.class);
            others.release(4 << 20);
            assertThat(node.client.send("q", message).duplicate()).isFalse();
        }
    }
}
