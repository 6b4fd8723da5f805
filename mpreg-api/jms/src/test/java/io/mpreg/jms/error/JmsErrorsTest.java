package io.mpreg.jms.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.jms.link.Waits;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.InvalidClientIDRuntimeException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.MessageNotWriteableRuntimeException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JmsErrorsTest {

    @ParameterizedTest
    @CsvSource({
        "BAD_SELECTOR, InvalidSelector",
        "NOT_AUTHENTICATED, JMSSecurity",
        "FORBIDDEN, JMSSecurity",
        "NOT_FOUND, InvalidDestination",
        "LIMIT_REACHED, ResourceAllocation",
        "STORAGE_FULL, ResourceAllocation",
        "PAYLOAD_TOO_LARGE, ResourceAllocation",
        "CONVERSION, MessageFormat",
        "UNAVAILABLE, JMS",
        "TIMED_OUT, JMS",
        "CONFLICT, JMS"
    })
    void anErrorKeepsItsCodeAndRemedyInBothApis(ErrorCode code, String type) {
        MpregException error = MpregException.of(code, "wrong; do this");

        JMSException checked = JmsErrors.of(error);
        JMSRuntimeException unchecked = JmsErrors.unchecked(checked);

        assertThat(checked.getClass().getName()).isEqualTo("jakarta.jms." + type + "Exception");
        assertThat(checked.getErrorCode()).isEqualTo(code.id());
        assertThat(checked.getLinkedException()).isSameAs(error);
        assertThat(checked).hasMessage(code.id() + ": wrong; do this").hasCause(error);
        assertThat(unchecked.getClass().getName())
                .isEqualTo("jakarta.jms." + type + "RuntimeException");
        assertThat(unchecked.getErrorCode()).isEqualTo(code.id());
        assertThat(unchecked).hasMessage(checked.getMessage());
        assertThat(JmsErrors.of(unchecked)).isSameAs(checked);
    }

    @ParameterizedTest
    @CsvSource({
        "queue, InvalidDestinationException",
        "topic, InvalidDestinationException",
        "patterns[0], InvalidDestinationException",
        "headers, MessageFormatException",
        "queue.send, JMSException",
        "ttlMs, JMSException"
    })
    void theFieldOfABadRequestDecidesItsType(String field, String type) {
        assertThat(JmsErrors.of(MpregRequestException.field(field, "x")).getClass().getSimpleName())
                .isEqualTo(type);
    }

    @Test
    void aMissingDeliveryIsNoInvalidDestination() {
        assertThat(JmsErrors.of(MpregRequestException.notFound("delivery", "d")))
                .isExactlyInstanceOf(JMSException.class);
    }

    @Test
    void theFailureOfAFutureIsUnwrapped() {
        CompletableFuture<String> failed =
                CompletableFuture.failedFuture(MpregRequestException.notFound("queue", "q"));

        assertThatThrownBy(() -> JmsErrors.call(failed::join))
                .isInstanceOf(InvalidDestinationException.class)
                .hasMessage("MPREG-1404: queue 'q' does not exist");
    }

    @Test
    void theProvidersOwnRefusalsHaveUncheckedTwins() {
        assertThat(JmsErrors.unchecked(JmsErrors.illegalState("x")))
                .isInstanceOf(IllegalStateRuntimeException.class);
        assertThat(JmsErrors.unchecked(JmsErrors.invalidClientId("x")))
                .isInstanceOf(InvalidClientIDRuntimeException.class);
        assertThat(JmsErrors.unchecked(JmsErrors.notWriteable("x")))
                .isInstanceOf(MessageNotWriteableRuntimeException.class);
        assertThat(
                        JmsErrors.unchecked(
                                JmsErrors.rolledBack(
                                        "x", MpregException.of(ErrorCode.LIMIT_REACHED, "full"))))
                .isInstanceOf(TransactionRolledBackRuntimeException.class)
                .hasMessage("MPREG-1429: x");
    }

    @Test
    void anOpenBreakerIsAnAbsenceAndNoLackOfResources() {
        MpregException open =
                MpregException.of(ErrorCode.LIMIT_REACHED, "open", Map.of("breaker", "OPEN"));

        assertThat(JmsErrors.of(open)).isExactlyInstanceOf(JMSException.class);
        assertThat(Waits.isAbsence(open)).isTrue();
        assertThat(Waits.isAbsence(MpregException.of(ErrorCode.LIMIT_REACHED, "full"))).isFalse();
    }
}
