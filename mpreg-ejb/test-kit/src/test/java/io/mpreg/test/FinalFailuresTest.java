package io.mpreg.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.queue.MpregAbortOn;
import io.mpreg.api.queue.MpregConsumer;
import jakarta.inject.Singleton;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The failures of a consumer that are not retried. */
@MpregTest(beans = FinalFailuresTest.Labels.class, config = "mpreg.client.transactions=JOIN")
public class FinalFailuresTest {

    static final Validator VALIDATOR =
            Validation.byDefaultProvider()
                    .configure()
                    .messageInterpolator(new ParameterMessageInterpolator())
                    .buildValidatorFactory()
                    .getValidator();

    public record Entity(@NotBlank String name) {}

    @Singleton
    public static class Labels {
        final AtomicInteger calls = new AtomicInteger();

        @MpregConsumer(queue = "labels")
        @MpregAbortOn(IllegalArgumentException.class)
        public void print(@Size(max = 6) String text) throws NoSuchMethodException {
            calls.incrementAndGet();
            throw switch (text) {
                case "named" -> new CompletionException(new NumberFormatException());
                case "invalid" ->
                        new ConstraintViolationException(
                                VALIDATOR
                                        .forExecutables()
                                        .validateParameters(
                                                this,
                                                Labels.class.getMethod("print", String.class),
                                                new Object[] {text}));
                case "entity" ->
                        new ConstraintViolationException(VALIDATOR.validate(new Entity("")));
                default -> new IllegalStateException();
            };
        }
    }

    @ParameterizedTest
    @CsvSource({"named, 1", "invalid, 1", "entity, 4", "other, 4"})
    void aMessageDiesAfterItsAttempts(String text, int attempts, Labels labels, TestNode node) {
        node.client().queues().send("labels", text);
        node.advance(Duration.ofMinutes(1));

        assertThat(node.takeFailures()).hasSize(1);
        assertThat(labels.calls).hasValue(attempts);
        assertThat(node.client().queues().deadLetters("labels", 9)).hasSize(1);
    }
}
