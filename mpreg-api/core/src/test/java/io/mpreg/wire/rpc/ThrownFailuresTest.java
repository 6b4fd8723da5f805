package io.mpreg.wire.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregRefusalException;
import io.mpreg.wire.rpc.FunctionFailure.Kind;
import jakarta.ejb.ApplicationException;
import jakarta.ejb.EJBException;
import jakarta.ejb.EJBTransactionRolledbackException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The kind and the types that an exception gives a function's failure. */
@SuppressWarnings("serial") // never serialized
class ThrownFailuresTest {

    @ApplicationException
    static class SoldOutException extends Exception {}

    static class LastSeatException extends SoldOutException {}

    @ApplicationException(inherited = false)
    static class ClosedException extends SoldOutException {}

    static class BrokenDoorException extends ClosedException {}

    static class DeclinedException extends MpregRefusalException {
        DeclinedException() {
            super("expired");
        }
    }

    @Test
    void theNearestApplicationExceptionDecidesAboutARefusal() {
        assertThat(
                        List.of(
                                new SoldOutException(),
                                new LastSeatException(),
                                new ClosedException(),
                                new BrokenDoorException(),
                                new IOException()))
                .extracting(thrown -> ThrownFailures.of(thrown).kind())
                .containsExactly(Kind.REFUSAL, Kind.REFUSAL, Kind.REFUSAL, Kind.FAULT, Kind.FAULT);
    }

    @Test
    void aWrappedRefusalHasItsOwnMessageAndClass() {
        FunctionFailure failure =
                ThrownFailures.of(
                        new EJBException(
                                new EJBTransactionRolledbackException(
                                        "rolled back", new DeclinedException())));

        assertThat(failure.kind()).isEqualTo(Kind.REFUSAL);
        assertThat(failure.message()).isEqualTo("expired");
        assertThat(failure.types())
                .startsWith(
                        DeclinedException.class.getName(),
                        "MPREG-1003",
                        MpregRefusalException.class.getName())
                .endsWith("java.lang.Throwable");
    }

    @Test
    void anExceptionOfTheApplicationKeepsItsTypeWhateverItsCause() {
        FunctionFailure failure = ThrownFailures.of(new IOException(new DeclinedException()));

        assertThat(failure.kind()).isEqualTo(Kind.FAULT);
        assertThat(failure.type()).isEqualTo("java.io.IOException");
    }

    @Test
    void typesAreBoundedInNumberAndLength() {
        List<String> many = IntStream.range(0, 100).mapToObj(i -> i + "😀".repeat(300)).toList();

        assertThat(new FunctionFailure(Kind.FAULT, "m", many).types())
                .hasSize(FunctionFailure.MAX_TYPES)
                .startsWith("0" + "😀".repeat(FunctionFailure.MAX_TYPE_LENGTH - 1));
    }

    @Test
    void onlyACallThatMayHaveArrivedIsUncertain() {
        assertThat(
                        List.of(
                                new SocketTimeoutException(),
                                new IOException(new SocketException("Connection reset")),
                                new ConnectException(),
                                new IOException()))
                .extracting(
                        thrown ->
                                ThrownFailures.of(thrown)
                                        .types()
                                        .contains(ThrownFailures.UNCERTAIN))
                .containsExactly(true, true, false, false);
    }
}
