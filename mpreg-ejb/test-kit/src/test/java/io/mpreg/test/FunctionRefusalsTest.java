package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Guarantee;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.topic.Publication;
import jakarta.inject.Singleton;
import jakarta.transaction.RollbackException;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The failures of a function that are refusals. */
public class FunctionRefusalsTest {

    @Singleton
    public static class Labels {
        @MpregFunction(value = "print", topics = "labels")
        @MpregAbortOn({IllegalArgumentException.class, SQLException.class})
        public void print(@Size(max = 6) String text) throws Exception {
            throw switch (text) {
                case "named" -> new IOException(new NumberFormatException("no number"));
                case "invalid" ->
                        new ConstraintViolationException(
                                FinalFailuresTest.VALIDATOR
                                        .forExecutables()
                                        .validateParameters(
                                                this,
                                                Labels.class.getMethod("print", String.class),
                                                new Object[] {text}));
                case "commit" ->
                        new IOException(new RollbackException().initCause(new SQLException()));
                case "outage" -> new SQLException("refused", "08001");
                default -> new IllegalStateException();
            };
        }

        @MpregFunction("later")
        @MpregAbortOn(IllegalArgumentException.class)
        public CompletionStage<String> later(String text) {
            return CompletableFuture.failedFuture(new NumberFormatException(text));
        }
    }

    private static TestNode start(String edition) {
        return TestNode.start(Map.of("mpreg.client.compatibility", edition), Labels.class);
    }

    @ParameterizedTest
    @CsvSource({
        "0.4, print, named, java.lang.NumberFormatException",
        "0.5, later, named, java.lang.NumberFormatException",
        "0.5, print, invalid, jakarta.validation.ConstraintViolationException",
        "0.4, print, invalid,",
        "0.5, print, commit,",
        "0.5, print, outage,",
        "0.5, print, other,"
    })
    void theCallerGetsARefusalOrAFault(String edition, String function, String text, String type) {
        try (TestNode node = start(edition)) {
            assertThatThrownBy(() -> node.client().rpc().call(function, text))
                    .extracting(
                            e -> e instanceof MpregRefusalException refusal ? refusal.type() : null)
                    .isEqualTo(type);
        }
    }

    @Test
    void aRefusedMessageIsADeadLetterAtOnce() {
        try (TestNode node = start("0.5")) {
            node.client()
                    .topics()
                    .publish(
                            Publication.on("labels")
                                    .payload("named")
                                    .guarantee(Guarantee.AT_LEAST_ONCE));
            node.settle();

            assertThat(
                            node.client()
                                    .queues()
                                    .deadLetters("mpreg.durable.function.print", 9)
                                    .toString())
                    .contains("no number");
        }
    }
}
