package io.mpreg.api.cdi.method;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.stream.MpregStream;
import io.mpreg.api.stream.StreamPosition;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.InstantText;
import io.mpreg.wire.SizeText;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** The members of an {@link MpregStream} annotation as values; empty where they are not set. */
record DeclaredStream(
        Optional<Duration> retainTime, Optional<Long> retainBytes, Optional<StreamPosition> from) {

    private static final Pattern OFFSET = Pattern.compile("-?\\d{1,18}");

    /**
     * Reads an annotation.
     *
     * @throws MpregRequestException if a member is invalid
     */
    static DeclaredStream of(MpregStream annotation) {
        DurationText.ambiguity(annotation.retainTime())
                .ifPresent(
                        reason ->
                                System.getLogger(DeclaredStream.class.getName())
                                        .log(
                                                System.Logger.Level.WARNING,
                                                "@MpregStream takes its retainTime for minutes: {0}",
                                                reason));
        return new DeclaredStream(
                DeclaredQueues.duration("retainTime", annotation.retainTime(), 1),
                given(annotation.retainBytes()).map(DeclaredStream::size),
                given(annotation.from()).map(DeclaredStream::position));
    }

    private static Optional<String> given(String text) {
        return text.isBlank() ? Optional.empty() : Optional.of(text.strip());
    }

    private static long size(String text) {
        return SizeText.parse(text)
                .orElseThrow(
                        () ->
                                MpregRequestException.field(
                                        "retainBytes",
                                        "it is '"
                                                + text
                                                + "', should be a size above 0, such as 500MB or 10GiB"));
    }

    private static StreamPosition position(String text) {
        if (text.equalsIgnoreCase("FIRST")) {
            return StreamPosition.FIRST;
        } else if (text.equalsIgnoreCase("NEXT")) {
            return StreamPosition.NEXT;
        } else if (OFFSET.matcher(text).matches()) {
            return StreamPosition.offset(Long.parseLong(text));
        }
        try {
            return StreamPosition.time(InstantText.parse(text));
        } catch (DateTimeException e) {
            throw MpregRequestException.field(
                    "from",
                    "it is '"
                            + text
                            + "', should be FIRST, NEXT, an offset, or a time with its zone, such as 2026-01-31T08:30Z");
        }
    }
}
